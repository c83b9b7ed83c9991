package dev.assay.cluster.fault;

import dev.assay.checker.history.Events;
import dev.assay.cluster.Deadline;
import dev.assay.cluster.MonotonicClock;
import dev.assay.cluster.fault.FaultyNode.Life;
import dev.assay.cluster.linux.Signal;
import dev.assay.core.fault.ActionKind;
import dev.assay.core.fault.Evidence;
import dev.assay.core.fault.FaultAction;
import dev.assay.core.run.Arguments;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * {@code kill} and {@code stop} (SIGTERM), healed by a restart, and {@code pause}, as the {@link
 * ProcessControl} implements it. Faults may overlap: a node comes back when the last fault that
 * holds it is healed.
 */
public final class NodeFaults implements FaultFamily {

  /**
   * A parameter that marks an action as one host's part of a fault. The caller then waits for a
   * running node, and checks that one was killed.
   */
  public static final String PART = "part";

  /** How long to wait for nodes that another fault holds down, or that fail to start. */
  public static final Duration PATIENCE = Duration.ofSeconds(10);

  private static final String HELD = "linksHeld";

  /**
   * A hold or a pause may end only after the restart, so a node that needs a quorum to respond
   * never would.
   */
  private static final Duration HELD_START = Duration.ofSeconds(1);

  private static final Duration BETWEEN_STARTS = Duration.ofMillis(200);
  private static final Duration SIGNAL_LIMIT = Duration.ofSeconds(5);

  /** The exit status of a process killed by SIGKILL (9), as a shell reports it. */
  private static final int KILLED_STATUS = 128 + 9;

  private static final Logger LOG = LoggerFactory.getLogger(NodeFaults.class);
  private final Map<String, FaultyNode> nodes;
  private final ProcessControl control;
  private final Duration patience;
  private final OutageGate outage = new OutageGate(this);

  // By node, the faults that hold it down or pause it. Guarded by this.
  private final Map<String, Set<Integer>> killed = new HashMap<>();
  private final Map<String, Set<Integer>> forbidden = new HashMap<>();
  private final Map<String, Set<Integer>> paused = new HashMap<>();

  private final List<Consumer<String>> signalListeners = new ArrayList<>();
  private final List<Consumer<String>> killListeners = new ArrayList<>();
  private final List<Consumer<String>> restartListeners = new ArrayList<>();
  private volatile Predicate<String> stalled = _ -> false;
  private volatile Predicate<String> votes = _ -> true;
  private volatile Function<FaultyNode, Deadline.Condition> majority =
      node -> () -> majorityRuns(node);

  public NodeFaults(Map<String, ? extends FaultyNode> nodes, ProcessControl control) {
    this(nodes, control, PATIENCE);
  }

  /** Takes a custom timeout for events that may never come. */
  NodeFaults(Map<String, ? extends FaultyNode> nodes, ProcessControl control, Duration patience) {
    this.patience = patience;
    this.nodes = new LinkedHashMap<>(nodes);
    this.control = control;
  }

  @Override
  public Set<ActionKind> kinds() {
    return Set.of(ActionKind.KILL, ActionKind.STOP, ActionKind.PAUSE);
  }

  @Override
  public Evidence inject(FaultAction action) throws IOException, InterruptedException {
    if (action.kind() == ActionKind.PAUSE) {
      return pause(action);
    }
    if (action.kind() == ActionKind.STOP && SignalReach.ignoreTerm(running(action).values())) {
      return Evidence.inapplicable("the server ignores SIGTERM");
    }
    Evidence seen = killRunning(action, () -> {});
    return holdsAny(action) ? seen : Evidence.skipped(seen.proof());
  }

  /** Whether the action has killed a node, or now keeps one down that another fault killed. */
  private synchronized boolean holdsAny(FaultAction action) {
    return action.nodes().stream().anyMatch(name -> faults(killed, name).contains(action.id()));
  }

  @Override
  public Evidence heal(FaultAction action) throws IOException, InterruptedException {
    return action.kind() == ActionKind.PAUSE ? resume(action) : restart(action);
  }

  /**
   * Kills the nodes of an action of any kind. They stay down until {@link #restart} of the same
   * action, or {@link #tryStart}.
   */
  public Evidence kill(FaultAction action) throws IOException, InterruptedException {
    return kill(action, () -> {}, false);
  }

  /**
   * Like {@link #kill(FaultAction)}, but unproven unless a process was killed; if all are down,
   * waits for one. Calls {@code signalled} right after the signal, before waiting for the exits.
   */
  public Evidence killRunning(FaultAction action, Runnable signalled)
      throws IOException, InterruptedException {
    if (action.parameters().containsKey(PART)) {
      return kill(action, signalled, false);
    }
    var _ =
        Deadline.in(patience)
            .poll(() -> named(action).stream().anyMatch(node -> node.running().isPresent()));
    Evidence killed = kill(action, signalled, false);
    boolean signalSent = !killed.details().isEmpty();
    return signalSent ? killed : Evidence.unproven(killed.proof());
  }

  /** Waits a bounded time until all of an action's nodes run; returns those that do not. */
  public List<String> awaitRunning(FaultAction action) throws IOException, InterruptedException {
    var _ = Deadline.in(patience).poll(() -> down(action).isEmpty());
    return down(action);
  }

  /** The action's nodes that are not running now. */
  public List<String> down(FaultAction action) {
    return named(action).stream()
        .filter(node -> node.running().isEmpty())
        .map(FaultyNode::name)
        .toList();
  }

  /** With {@code anyExit}, a process that exits by itself before the signal arrives counts too. */
  private Evidence kill(FaultAction action, Runnable signalled, boolean anyExit)
      throws IOException, InterruptedException {
    boolean stops = action.kind() == ActionKind.STOP;
    Map<FaultyNode, Life> victims;
    Map<FaultyNode, Boolean> down;
    synchronized (this) {
      outage.awaitEnd();
      victims = running(action);
      down = joined(action, victims.keySet());
      victims.forEach((node, life) -> signalling(node, life, stops));
      if (!stops) {
        killHeld(victims);
      }
      control.signal(stops ? Signal.TERM : Signal.KILL, victims.values());
      signalled.run();
      if (!stops) {
        victims.keySet().forEach(node -> killListeners.forEach(each -> each.accept(node.name())));
      }
      victims.keySet().forEach(node -> faults(killed, node.name()).add(action.id()));
    }
    List<String> seen = new ArrayList<>();
    Map<String, Object> details = new TreeMap<>();
    Deadline deadline = Deadline.in(stops ? patience : SIGNAL_LIMIT);
    boolean proven = !action.nodes().isEmpty();
    for (Map.Entry<FaultyNode, Life> victim : victims.entrySet()) {
      Life life = victim.getValue();
      boolean gone = deadline.poll(() -> !life.running() && life.processes().isEmpty());
      int status = life.exit().orElse(-1);
      proven &= gone && (anyExit || life.leftItsProcess() || (status == KILLED_STATUS) != stops);
      String name = victim.getKey().name();
      seen.add(name + " (pid " + life.pid() + ") " + EvidenceText.end(life, gone));
      details.put(name, (long) status);
    }
    for (Map.Entry<FaultyNode, Boolean> node : down.entrySet()) {
      proven &= node.getValue();
      seen.add(alreadyDown(node.getKey(), node.getValue()));
    }
    return SignalReach.checked(
        new Evidence(proven, String.join(", ", seen), details), victims.keySet());
  }

  private static String alreadyDown(FaultyNode node, boolean expected) {
    return node.name() + " was already down" + (expected ? "" : " unexpectedly");
  }

  private void signalling(FaultyNode node, Life life, boolean stops) {
    node.excuses().signalling(life, stops);
    signalListeners.forEach(each -> each.accept(node.name()));
  }

  private void killHeld(Map<FaultyNode, Life> victims) throws IOException, InterruptedException {
    for (Map.Entry<FaultyNode, Life> victim : victims.entrySet()) {
      String name = victim.getKey().name();
      if (stalled.test(name) && control.killWithoutWaiting(victim.getValue())) {
        killListeners.forEach(each -> each.accept(name));
      }
    }
  }

  /** Registers a listener for the name of each node that is about to be killed or stopped. */
  public synchronized void beforeKill(Consumer<String> listener) {
    signalListeners.add(listener);
  }

  /** Registers a listener for the name of each node that was sent SIGKILL. It must not block. */
  public synchronized void onKill(Consumer<String> listener) {
    killListeners.add(listener);
  }

  /** Registers a listener for the name of each node that is about to be restarted. */
  public synchronized void beforeRestart(Consumer<String> listener) {
    restartListeners.add(listener);
  }

  /** Registers a test, by node name, of whether a fault stalls a running node. */
  public void stalledIf(Predicate<String> test) {
    stalled = test;
  }

  /** Replaces the test of whether most nodes run, for a cluster that has nodes elsewhere. */
  public void majorityIf(Deadline.Condition test) {
    majority = _ -> test;
  }

  /** Until {@link #allow}, only the healing of this fault may start the node. */
  public synchronized void forbid(String node, int fault) {
    faults(forbidden, node).add(fault);
  }

  public synchronized void allow(String node, int fault) {
    faults(forbidden, node).remove(fault);
  }

  /** Restarts each of the action's nodes, whether it runs or exited because of this fault. */
  public Evidence replace(FaultAction action) throws IOException, InterruptedException {
    if (action.nodes().isEmpty()) {
      return new Evidence(true, "", Map.of());
    }
    Evidence killed = kill(action, () -> {}, true);
    Evidence started = restart(action);
    return new Evidence(
        killed.proven() && started.proven(),
        killed.proof() + "; " + started.proof(),
        started.details());
  }

  /** The outcome of an attempt to start a node. */
  public enum Tried {
    ANSWERS,
    /** It was started, but does not respond or has exited. */
    DOES_NOT_ANSWER,
    /** Another fault holds it down, so it was not started. */
    HELD
  }

  /** Starts a node that {@code fault} holds down, and waits until it responds or exits. */
  public Tried tryStart(String name, int fault) throws IOException, InterruptedException {
    FaultyNode node = node(name);
    Life life;
    synchronized (this) {
      outage.awaitEnd();
      if (!ended(node)) {
        return Tried.DOES_NOT_ANSWER;
      }
      if (node.running().isPresent()) {
        return Tried.ANSWERS;
      }
      if (!holders(name, fault).isEmpty()) {
        return Tried.HELD;
      }
      life = begin(node);
    }
    boolean answers =
        NodeHealth.started(node, life, majority.apply(node), stalled) == NodeHealth.Started.ANSWERS;
    return answers ? Tried.ANSWERS : Tried.DOES_NOT_ANSWER;
  }

  /** The other faults that hold a node down. */
  public synchronized Set<Integer> holders(String name, int fault) {
    Set<Integer> others = new TreeSet<>(faults(killed, name));
    others.addAll(faults(forbidden, name));
    others.remove(fault);
    return others;
  }

  /**
   * Kills a server that was signalled to exit but still runs, and returns whether none is left. A
   * paused or busy one could exit at any later time, and would then not be replaced.
   */
  private boolean ended(FaultyNode node) throws IOException, InterruptedException {
    Optional<? extends Life> stopping = node.running().filter(life -> life.provoked().get());
    if (stopping.isEmpty()) {
      return true;
    }
    control.signal(Signal.KILL, List.of(stopping.get()));
    // SIGKILL always works, so this ignores the custom timeout.
    return Deadline.in(PATIENCE).poll(() -> !stopping.get().running());
  }

  /** Starts a node, with retries: a brief shortage on the host is not the node's fault. */
  private Life begin(FaultyNode node) throws IOException, InterruptedException {
    outage.prepareRestart(node.groupAmong(nodes.values()));
    Deadline deadline = Deadline.in(patience);
    node.settle();
    restartListeners.forEach(each -> each.accept(node.name()));
    while (true) {
      try {
        return node.start();
      } catch (IOException e) {
        if (node.running().isPresent() || deadline.passed()) {
          throw e;
        }
        LOG.warn("retrying the start of {}: {}", node.name(), e.getMessage());
      }
      Deadline.in(BETWEEN_STARTS).sleep();
    }
  }

  /** Marks an action that is healed while links are held, so that its nodes may lack a quorum. */
  static FaultAction whileHeld(FaultAction action) {
    return action.with(HELD, true);
  }

  /** Starts those of an action's nodes that nothing else holds down. */
  public Evidence restart(FaultAction action) throws IOException, InterruptedException {
    return restart(action, true);
  }

  /** Nodes that are not {@code members} yet may be silent, even if the server answers alone. */
  Evidence restart(FaultAction action, boolean members) throws IOException, InterruptedException {
    List<String> seen = new ArrayList<>();
    Map<String, Object> details = new TreeMap<>();
    long began = MonotonicClock.nanos();
    Map<FaultyNode, Life> started = begin(action, seen, details);
    boolean proven = details.isEmpty();
    Deadline held = Deadline.in(HELD_START);
    for (Map.Entry<FaultyNode, Life> start : started.entrySet()) {
      FaultyNode node = start.getKey();
      Life life = start.getValue();
      Deadline.Condition quorum =
          () ->
              !(held.passed() && (action.parameters().containsKey(HELD) || pausesTakeQuorum(node)))
                  && majority.apply(node).holds();
      boolean answersAlone = members && node.server().probe().answersAlone();
      NodeHealth.Started came = NodeHealth.started(node, life, quorum, stalled, answersAlone);
      long millis = (MonotonicClock.nanos() - began) / 1_000_000;
      String what = node.name() + " was restarted as pid " + life.pid();
      proven &= came != NodeHealth.Started.NOT || endedAgain(node, life);
      seen.add(
          what
              + switch (came) {
                case ANSWERS -> " and responded after " + millis + " ms";
                case ALONE -> " and cannot respond until a majority is running";
                case STALLED -> ", but a disk fault is blocking it";
                case NOT -> fate(node, life);
              });
      details.put(node.name(), came == NodeHealth.Started.ANSWERS ? millis : -1L);
    }
    return new Evidence(proven, String.join(", ", seen), details);
  }

  private synchronized Map<FaultyNode, Life> begin(
      FaultAction action, List<String> seen, Map<String, Object> details)
      throws InterruptedException {
    outage.awaitEnd();
    Map<FaultyNode, Life> started = new LinkedHashMap<>();
    for (FaultyNode node : named(action)) {
      Set<Integer> others = holders(node.name(), action.id());
      if (!faults(killed, node.name()).remove(action.id())) {
        seen.add(node.name() + " needs no restart: this fault did not kill it");
      } else {
        try {
          // Also if another fault holds it: that one's heal replaces only a process that is gone.
          if (!ended(node)) {
            throw new IOException("its previous process has not exited");
          }
          if (!others.isEmpty()) {
            seen.add(node.name() + " stays down due to other faults, with ids " + others);
          } else if (node.running().isEmpty()) {
            faults(paused, node.name()).clear();
            started.put(node, begin(node));
          }
        } catch (IOException e) {
          seen.add(node.name() + " cannot be started: " + e.getMessage());
          details.put(Events.HARNESS_FAILED, true);
          details.put(Events.HEAL_FAILED, true);
        }
      }
    }
    return started;
  }

  private synchronized boolean pausesTakeQuorum(FaultyNode member) {
    List<FaultyNode> group = voters(member);
    long awake =
        group.stream()
            .filter(node -> node.running().isPresent() && faults(paused, node.name()).isEmpty())
            .count();
    return 2 * awake <= group.size() && majorityRuns(member);
  }

  /** Counts only these nodes toward a majority. */
  public void countOnly(Predicate<String> voting) {
    votes = voting;
  }

  List<FaultyNode> group(FaultyNode member) {
    return member.groupAmong(nodes.values());
  }

  private List<FaultyNode> voters(FaultyNode member) {
    return member.groupAmong(nodes.values()).stream().filter(it -> votes.test(it.name())).toList();
  }

  private boolean majorityRuns(FaultyNode member) {
    List<FaultyNode> group = voters(member);
    return 2 * group.stream().filter(node -> node.running().isPresent()).count() > group.size();
  }

  /** Whether another fault has killed or starved it meanwhile. */
  private static boolean endedAgain(FaultyNode node, Life life) {
    return life.provoked().get() || (!life.running() && node.provoked(life));
  }

  private static String fate(FaultyNode node, Life life) {
    if (life.provoked().get() && !node.excuses().endedUnsignalled(life)) {
      return " and was killed again";
    }
    return endedAgain(node, life)
        ? " and exited during fault " + node.excuses()
        : " and does not respond";
  }

  /** Work that must know whether a node is paused. */
  public interface PauseAware {
    boolean run(boolean paused) throws IOException, InterruptedException;
  }

  /** Does brief work during which no fault pauses or resumes a node, and returns its result. */
  public synchronized boolean betweenPauses(String name, PauseAware work)
      throws IOException, InterruptedException {
    return work.run(!faults(paused, name).isEmpty());
  }

  /** Waits first for nodes that another fault holds down. */
  private Evidence pause(FaultAction action) throws IOException, InterruptedException {
    var _ = awaitRunning(action);
    Map<FaultyNode, Life> victims;
    synchronized (this) {
      outage.awaitEnd();
      victims = running(action);
      victims.keySet().forEach(node -> faults(paused, node.name()).add(action.id()));
      control.signal(Signal.STOP, victims.values());
    }
    Evidence seen = threadStates(action, victims, true);
    return victims.isEmpty()
        ? Evidence.skipped(seen.proof())
        : SignalReach.checked(seen, victims.keySet());
  }

  private Evidence resume(FaultAction action) throws IOException, InterruptedException {
    Map<FaultyNode, Life> resumed;
    synchronized (this) {
      resumed = running(action);
      action.nodes().forEach(name -> faults(paused, name).remove(action.id()));
      resumed.keySet().removeIf(node -> !faults(paused, node.name()).isEmpty());
      control.signal(Signal.CONT, resumed.values());
    }
    return threadStates(action, resumed, false);
  }

  private List<FaultyNode> named(FaultAction action) {
    return action.nodes().stream().map(this::node).toList();
  }

  private Map<FaultyNode, Life> running(FaultAction action) {
    Map<FaultyNode, Life> running = new LinkedHashMap<>();
    for (FaultyNode node : named(action)) {
      node.running().ifPresent(life -> running.put(node, life));
    }
    return running;
  }

  /**
   * Adds an action to the holders of those of its nodes that are down already. Returns these nodes,
   * each with whether a fault holds it down or caused its exit.
   */
  private Map<FaultyNode, Boolean> joined(FaultAction action, Set<FaultyNode> running) {
    Map<FaultyNode, Boolean> joined = new LinkedHashMap<>();
    for (FaultyNode node : named(action)) {
      if (!running.contains(node)) {
        Set<Integer> holders = faults(killed, node.name());
        boolean byFault = !holders.isEmpty() || !node.excuses().isEmpty();
        if (byFault) {
          holders.add(action.id());
        }
        joined.put(node, byFault);
      }
    }
    return joined;
  }

  /** Throws {@link IllegalArgumentException} for an unknown name. */
  public FaultyNode node(String name) {
    return Arguments.found(nodes.get(name), "no such node: " + name);
  }

  public Collection<FaultyNode> nodes() {
    return nodes.values();
  }

  /** The modifiable set of a node's faults in one of the tables. */
  private Set<Integer> faults(Map<String, Set<Integer>> table, String name) {
    var _ = node(name);
    return table.computeIfAbsent(name, _ -> new HashSet<>());
  }

  /**
   * Proves a pause or its end from the kernel's thread states. Polls until the signalled {@code
   * lives} are all paused (if {@code stopped}) or all running, or time runs out.
   */
  private Evidence threadStates(FaultAction action, Map<FaultyNode, Life> lives, boolean stopped)
      throws IOException, InterruptedException {
    Deadline deadline = Deadline.in(SIGNAL_LIMIT);
    List<FaultyNode> named = named(action);
    List<String> seen = new ArrayList<>();
    Map<String, Object> details = new TreeMap<>();
    boolean proven = !named.isEmpty();
    for (Map.Entry<FaultyNode, Life> entry : lives.entrySet()) {
      Life life = entry.getValue();
      AtomicReference<ProcessControl.Held> last = new AtomicReference<>();
      boolean so =
          deadline.poll(() -> {
            ProcessControl.Held now = control.look(life);
            last.set(now);
            return now.held() == (stopped ? now.threads() : 0);
          });
      ProcessControl.Held held = Objects.requireNonNull(last.get());
      proven &= so && (held.threads() > 0 || !stopped);
      String name = entry.getKey().name();
      seen.add(
          "%s (pid %d): %d of %d threads %s"
              .formatted(name, life.pid(), held.held(), held.threads(), held.how()));
      details.put(name, held.held());
    }
    for (FaultyNode node : named) {
      if (!lives.containsKey(node)) {
        boolean down = node.running().isEmpty();
        proven &= !stopped;
        seen.add(node.name() + (down ? " is down" : " stays paused due to another fault"));
      }
    }
    return new Evidence(proven, String.join(", ", seen), details);
  }
}
