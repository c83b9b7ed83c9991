package dev.assay.core.view;

import dev.assay.checker.situation.SituationRecogniser;
import dev.assay.core.fault.FaultAction;
import dev.assay.core.fault.FaultReport;
import dev.assay.core.spi.Cluster;
import dev.assay.core.spi.Cluster.NodeStatus;
import dev.assay.core.spi.Driver;
import dev.assay.core.spi.NodeGroups;
import dev.assay.history.fault.FaultKind;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The run's one view of who leads and who is down. Every status query goes through it, so every
 * answer counts for all who ask. A node that gave no answer has not changed its role.
 */
public final class ClusterView {
  private static final long LEADER_ROUND_NANOS = 200_000_000;

  private static final long ROLE_PAUSE_NANOS = 10_000_000;

  /** Enough for an election that another fault delays. */
  private static final long ELECTION_NANOS = 15_000_000_000L;

  private final Driver driver;
  private final Cluster cluster;
  private final NodeGroups groups;
  private final Reachability reach;
  private final SituationRecogniser situations = new SituationRecogniser();
  private final StatusPoller poller = new StatusPoller(this);
  private final Map<String, Node> nodes = new TreeMap<>();
  private final List<Listener> listeners = new ArrayList<>();

  /** The kinds of the steps that work in the background, by id. */
  private final Map<Integer, FaultKind> running = new TreeMap<>();

  /** The ids of the membership changes that stretches have begun and not ended. */
  private final Set<Integer> changes = new TreeSet<>();

  /** The voters, with the one that was elected last in front. */
  private final List<String> succession;

  private List<String> voters;
  private ClientView clients = new ClientView(new Programs(0, 1), 0);
  private boolean reportsRoles = true;
  private String member = "";

  /** The highest epoch in which a node of the main group has reported that it leads. */
  private long highestEpoch = -1;

  /** A node's status, and the time of the query. */
  public record Answer(NodeStatus status, long askedNanos) {}

  /** Is called after the view has changed. */
  public interface Listener {
    /**
     * A node of the main group leads in a term that was not seen before. The epoch is -1 if the
     * node reports none, or still reports that of a predecessor.
     */
    default void termBegun(String node, long epoch) {}

    /** Another node, or the same one anew, is now the {@link ClusterView#leader}. */
    default void elected() {}

    default void answered(String node) {}

    /** The {@link ClusterView#voters} are others now. */
    default void votersChanged() {}

    /** A fault has begun or ended. */
    default void faultsChanged() {}

    /** A maintenance action has begun or ended. */
    default void actionsChanged() {}
  }

  private static final class Node {
    private @Nullable Answer last;

    /** The latest answer that named a role. */
    private NodeStatus role = new NodeStatus(false, "", -1, "");

    /** Whether it was elected, and has not been seen to step down or to die since. */
    private boolean inTerm;

    private boolean claims;
    private long ledEpoch = -1;

    /** Whether the epoch that it reports as the leader is older than its election, perhaps. */
    private boolean mayLag;

    /** Whether the listeners know of its current term. */
    private boolean announced;

    private long diedNanos = Long.MIN_VALUE;
  }

  public ClusterView(Driver driver, Cluster cluster) {
    this.driver = driver;
    this.cluster = cluster;
    this.groups = NodeGroups.of(cluster);
    this.voters = cluster.voters();
    this.reach = new Reachability(voters);
    this.succession = new ArrayList<>(voters);
    groups.all().forEach(name -> nodes.put(name, new Node()));
  }

  public Driver driver() {
    return driver;
  }

  public Cluster cluster() {
    return cluster;
  }

  public NodeGroups groups() {
    return groups;
  }

  /** The nodes that count toward a majority, as of the latest answer. */
  public List<String> voters() {
    return voters;
  }

  /** The nodes that do not vote at present. */
  public List<String> nonVoters() {
    return cluster.nodes().stream().filter(node -> !voters.contains(node)).toList();
  }

  public ClientView clients() {
    return clients;
  }

  /** Call when the run opens its resident clients. */
  public void follow(ClientView residents) {
    clients = residents;
  }

  public Reachability reach() {
    return reach;
  }

  /** Follows the history only if the run's plan needs it. */
  public SituationRecogniser situations() {
    return situations;
  }

  public StatusPoller poller() {
    return poller;
  }

  public void listen(Listener listener) {
    listeners.add(listener);
  }

  /** The latest leader, which may have been removed since. */
  public String leader() {
    return succession.getFirst();
  }

  /** The voter that led this many leaders ago, or the last one if there are fewer. */
  public String formerLeader(int rank) {
    return succession.get(Math.min(rank, succession.size() - 1));
  }

  /** Whether the latest leader still leads, and can reach a quorum. */
  public boolean isLed() {
    return claims(leader()) && reach.reachesQuorum(leader());
  }

  /** Whether the node believed that it leads when it last answered. */
  public boolean claims(String name) {
    Node node = nodes.get(name);
    return node != null && node.claims;
  }

  public List<String> claimants() {
    return succession.stream().filter(this::claims).toList();
  }

  public boolean reportsRoles() {
    return reportsRoles;
  }

  /** The node's newest answer, if it was asked at or after this time. */
  public Optional<Answer> answer(String name, long sinceNanos) {
    return Optional.ofNullable(node(name).last).filter(last -> last.askedNanos >= sinceNanos);
  }

  /** Whether there is such an {@link #answer}, and it passes the test. */
  public boolean is(String name, long sinceNanos, Predicate<NodeStatus> test) {
    return answer(name, sinceNanos).map(Answer::status).filter(test).isPresent();
  }

  /** Those of these nodes that have not responded since this time, or not to their last query. */
  public List<String> down(List<String> names, long sinceNanos) {
    return names.stream().filter(name -> !is(name, sinceNanos, NodeStatus::reachable)).toList();
  }

  /** Queries a node, and runs {@code then} when the view has the answer. */
  public void ask(String name, Runnable then) {
    long now = driver.now();
    cluster.status(
        name,
        status ->
            driver.post(() -> {
              accept(name, new Answer(status, now));
              then.run();
            }));
  }

  /**
   * Queries these nodes in rounds, and then tells {@code done} whether the condition was {@code
   * met} before another round became {@code futile}. A slow node delays this by at most one round.
   */
  public void poll(
      List<String> names,
      long roundNanos,
      BooleanSupplier met,
      BooleanSupplier futile,
      Consumer<Boolean> done) {
    new Runnable() {
      private Set<String> waiting = Set.of();
      private boolean over;

      @Override
      public void run() {
        boolean seen = !waiting.isEmpty() && met.getAsBoolean();
        endIf(seen || futile.getAsBoolean(), seen);
        if (!over) {
          Set<String> round = new TreeSet<>(names);
          waiting = round;
          for (String name : names) {
            ask(
                name,
                () -> endIf(round.remove(name) && round.isEmpty() && met.getAsBoolean(), true));
          }
          driver.after(roundNanos, this);
        }
      }

      private void endIf(boolean ended, boolean seen) {
        if (ended && !over) {
          over = true;
          done.accept(seen);
        }
      }
    }.run();
  }

  /** Asks a node again and again, and reports whether it changed to this role in time. */
  public void awaitRole(String name, String role, long withinNanos, Consumer<Boolean> done) {
    awaitRole(name, role, driver.now() + withinNanos, false, done);
  }

  private void awaitRole(
      String name, String role, long deadline, boolean hadOther, Consumer<Boolean> done) {
    ask(
        name,
        () -> {
          boolean has = is(name, 0, status -> status.mode().equals(role));
          if ((has && hadOther) || driver.now() >= deadline) {
            done.accept(has && hadOther);
          } else {
            driver.after(
                ROLE_PAUSE_NANOS, () -> awaitRole(name, role, deadline, hadOther || !has, done));
          }
        });
  }

  /**
   * Calls {@code found} once, with a node of this group that confirms that it leads, or with an
   * empty string. The search is brief unless the caller cannot proceed without a leader.
   */
  public void findLeader(String group, boolean needed, Consumer<String> found) {
    long since = driver.now();
    long deadline = since + (needed ? ELECTION_NANOS : 2 * LEADER_ROUND_NANOS);
    List<String> names = groups.nodes(group);
    // A paused or partitioned leader may not know that it was replaced.
    Supplier<Optional<String>> newest =
        () ->
            names.stream()
                .filter(name -> is(name, since, NodeStatus::leads))
                .min(
                    Comparator.comparingLong((String name) -> -node(name).role.epoch())
                        .thenComparingInt(succession::indexOf));
    poll(
        names,
        LEADER_ROUND_NANOS,
        () -> newest.get().isPresent(),
        () -> driver.now() >= deadline,
        seen -> found.accept(seen ? newest.get().orElseThrow() : ""));
  }

  private void accept(String name, Answer answer) {
    Node node = node(name);
    if (node.last != null && answer.askedNanos < node.last.askedNanos) {
      return;
    }
    node.last = answer;
    noteVoters();
    NodeStatus status = answer.status;
    if (status.reachable() && answer.askedNanos >= node.diedNanos) {
      noteRole(name, node, status);
    }
    listeners.forEach(each -> each.answered(name));
  }

  private void noteVoters() {
    List<String> now = cluster.voters();
    if (!now.equals(voters)) {
      voters = now;
      succession.retainAll(now);
      now.stream().filter(name -> !succession.contains(name)).forEach(succession::add);
      reach.count(now);
      listeners.forEach(Listener::votersChanged);
    }
  }

  private void noteRole(String name, Node node, NodeStatus status) {
    boolean main = cluster.nodes().contains(name);
    boolean catchesUp = status.leads() && main && noteTerm(name, node, status.epoch());
    // A new leader may report its epoch a moment after its role.
    boolean again = status.epoch() > node.role.epoch() && !(isLed() && name.equals(leader()));
    boolean elected = !node.inTerm || (again && !catchesUp);
    if (!status.mode().isEmpty()) {
      node.role = status;
      node.inTerm = status.leads();
      reportsRoles = succession.stream().noneMatch(each -> node(each).role.servesUnled());
    }
    node.claims = reportsRoles ? status.leads() : node.claims;
    if (status.leads() && elected && succession.contains(name)) {
      follow(name);
      listeners.forEach(Listener::elected);
    }
  }

  /**
   * Announces a leader's term once. Returns whether its epoch has merely caught up with an election
   * that has been counted, as in etcd, which reports the term of the last applied entry.
   */
  private boolean noteTerm(String name, Node node, long epoch) {
    boolean changed = epoch < 0 ? !node.inTerm : epoch != node.ledEpoch;
    boolean catchesUp = node.inTerm && node.mayLag && changed;
    boolean taken = epoch >= 0 && epoch <= highestEpoch;
    if (!node.inTerm) {
      node.announced = false;
      node.mayLag = taken || (epoch >= 0 && epoch == node.role.epoch());
    } else if (changed) {
      node.mayLag &= taken;
    }
    if (changed && !(catchesUp && node.announced)) {
      long own = epoch == highestEpoch ? -1 : epoch;
      node.announced = true;
      listeners.forEach(each -> each.termBegun(name, own));
    }
    node.ledEpoch = epoch;
    highestEpoch = Math.max(highestEpoch, epoch);
    return catchesUp;
  }

  /** Takes a voter for the leader. */
  void follow(String name) {
    node(name).claims = true;
    succession.remove(name);
    succession.addFirst(name);
  }

  /** When the node was last seen to exit; {@link Long#MIN_VALUE} if never. */
  public long diedNanos(String name) {
    return node(name).diedNanos;
  }

  /** Ends the node's term, if it leads. */
  public void died(String name) {
    Node node = nodes.get(name);
    if (node != null) {
      node.inTerm = false;
      node.diedNanos = driver.now();
    }
  }

  public void begun(FaultKind kind, FaultReport report) {
    reach.begun(kind, report);
    for (String name : report.stopped().stream().filter(reach::isDead).toList()) {
      died(name);
      node(name).claims = false;
    }
    listeners.forEach(Listener::faultsChanged);
    FaultAction action = report.action();
    if (action != null && changes.contains(action.id())) {
      action.nodes().forEach(name -> changing(action.id(), name, report.proven()));
    }
  }

  /** Notes that a step's work goes on in the background. */
  public void started(int id, FaultKind kind) {
    running.put(id, kind);
    if (kind == FaultKind.ACTION) {
      listeners.forEach(Listener::actionsChanged);
    }
  }

  public void finished(int id) {
    if (running.remove(id) == FaultKind.ACTION) {
      listeners.forEach(Listener::actionsChanged);
    }
  }

  public boolean isRunning(int id) {
    return running.containsKey(id);
  }

  public boolean isRunning(FaultKind kind) {
    return running.containsValue(kind);
  }

  /** A stretch is removing or adding this node, so the quorum is uncertain. */
  public void changing(int id, String name) {
    changes.add(id);
    changing(id, name, false);
  }

  private void changing(int id, String name, boolean removed) {
    member = name;
    reach.changing(id, removed ? List.of(name) : List.of());
    if (removed) {
      died(name);
      node(name).claims = false;
    }
    listeners.forEach(Listener::faultsChanged);
  }

  /** The node of a stretch's latest membership change; before any, the last follower. */
  public String member() {
    return member.isEmpty() ? succession.getLast() : member;
  }

  public void healed(int id) {
    changes.remove(id);
    reach.healed(id);
    listeners.forEach(Listener::faultsChanged);
  }

  private Node node(String name) {
    return Objects.requireNonNull(nodes.get(name), name);
  }
}
