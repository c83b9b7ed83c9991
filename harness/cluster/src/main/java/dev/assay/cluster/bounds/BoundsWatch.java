package dev.assay.cluster.bounds;

import dev.assay.checker.history.Overrun;
import dev.assay.cluster.Deadline;
import dev.assay.cluster.MonotonicClock;
import dev.assay.cluster.bounds.Census.Member;
import dev.assay.cluster.linux.Signal;
import dev.assay.core.proc.ProcessState;
import dev.assay.core.proc.ProcessTable;
import dev.assay.core.spi.Cluster.NodeEvent;
import dev.assay.core.system.Bounds;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Watches the nodes, hooks and client programs of one cluster. It reports the first that exceeds a
 * bound as an {@link Overrun}, and only then kills it, again and again until the watch is closed.
 * Thread-safe.
 */
public final class BoundsWatch implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(BoundsWatch.class);

  /** A program that fills memory or a file at 1 GB/s overshoots its bound by 200 MB. */
  private static final Duration PAUSE = Duration.ofMillis(200);

  /** The pause after a slow pass is this many times as long as the pass, to spare the CPU. */
  private static final int IDLE_FACTOR = 10;

  private static final Duration LONGEST_PROCESS_PAUSE = Duration.ofSeconds(1);
  private static final Duration LONGEST_DISK_PAUSE = Duration.ofSeconds(10);
  private static final Duration CLOSE_LIMIT = Duration.ofSeconds(2);

  private final List<WatchedNode> nodes;
  private final Consumer<NodeEvent> events;
  private final Audit audit;
  private final Census census;
  private final Set<Tenant> condemned = ConcurrentHashMap.newKeySet();
  private final Semaphore processWakeUps = new Semaphore(0);
  private final List<Thread> threads;
  private volatile boolean closed;

  private interface Pass {
    void run() throws IOException, InterruptedException;
  }

  private BoundsWatch(List<WatchedNode> nodes, Consumer<NodeEvent> events, Audit audit) {
    this.nodes = List.copyOf(nodes);
    this.events = events;
    this.audit = audit;
    this.census = new Census(this.nodes);
    // A folder with many files must not delay the look at the processes.
    this.threads =
        List.of(
            thread("bounds-processes", this::checkProcesses, processWakeUps, LONGEST_PROCESS_PAUSE),
            thread("bounds-disks", this::checkDisks, new Semaphore(0), LONGEST_DISK_PAUSE));
  }

  /** Call it before any of the processes starts. {@code events} must not block. */
  public static BoundsWatch start(List<WatchedNode> nodes, Consumer<NodeEvent> events) {
    return start(nodes, events, Audit.ofThisMachine());
  }

  static BoundsWatch start(List<WatchedNode> nodes, Consumer<NodeEvent> events, Audit audit) {
    BoundsWatch watch = new BoundsWatch(nodes, events, audit);
    watch.threads.forEach(Thread::start);
    return watch;
  }

  private Thread thread(String name, Pass pass, Semaphore wakeUps, Duration longestPause) {
    return Thread.ofPlatform()
        .daemon()
        .name(name)
        .unstarted(() -> repeat(pass, wakeUps, longestPause));
  }

  private void repeat(Pass pass, Semaphore wakeUps, Duration longestPause) {
    boolean warned = false;
    long pause = PAUSE.toNanos();
    while (!closed) {
      try {
        var _ = wakeUps.tryAcquire(pause, TimeUnit.NANOSECONDS);
        var _ = wakeUps.drainPermits();
        long began = MonotonicClock.nanos();
        pass.run();
        long idle = IDLE_FACTOR * (MonotonicClock.nanos() - began);
        pause = Math.clamp(idle, PAUSE.toNanos(), longestPause.toNanos());
      } catch (IOException | RuntimeException e) {
        if (!warned && !closed) {
          LOG.warn("cannot check the nodes' bounds: {}", e.toString());
        }
        warned = true;
      } catch (InterruptedException _) {
        return;
      }
    }
  }

  private void checkProcesses() throws IOException, InterruptedException {
    var _ = checkCeilings();
    nodes.forEach(node -> audit.log(node).ifPresent(this::condemn));
    Map<Tenant, List<Member>> tenants = census.take();
    audit.processes(tenants).forEach(this::condemn);
    audit.memory(tenants).forEach(this::condemn);
    for (Map.Entry<Tenant, List<Member>> each : tenants.entrySet()) {
      List<Member> living = each.getValue().stream().filter(it -> !it.process().dead()).toList();
      if (condemned.contains(each.getKey())) {
        kill(each.getKey(), living);
      } else if (each.getKey().isNode()) {
        List<Long> pids =
            living.stream().filter(Member::ofServer).map(it -> it.process().pid()).toList();
        each.getKey().node().ceiling().ifPresent(ceiling -> ceiling.admit(pids));
      }
    }
  }

  private void checkDisks() throws IOException, InterruptedException {
    for (WatchedNode node : nodes) {
      if (!hasCondemned(node.name())) {
        audit.disk(node).ifPresent(this::condemn);
      }
    }
  }

  /**
   * Reports a node that the kernel has stopped. Call it before reporting that a node failed.
   * Returns whether the watch has reported any overrun.
   */
  public boolean checkCeilings() {
    nodes.forEach(node -> audit.ceiling(node).ifPresent(this::condemn));
    return !condemned.isEmpty();
  }

  /** Whether this node has exceeded a bound, so that its exit is the harness's doing. */
  public boolean hasCondemned(String node) {
    return condemned.stream().anyMatch(it -> it.isNode() && it.node().name().equals(node));
  }

  /** Looks at the processes at once, so that a new server enters its cgroup early. */
  public void wakeUp() {
    processWakeUps.release();
  }

  private synchronized void condemn(Excess excess) {
    if (closed || condemned.contains(excess.tenant())) {
      return;
    }
    if (condemned.isEmpty()) {
      LOG.info("{}", excess.sentences());
      events.accept(
          new NodeEvent(excess.tenant().node().name(), Overrun.EVENT, false, excess.sentences()));
    }
    condemned.add(excess.tenant());
    wakeUp();
  }

  /** A signal to a group also reaches the processes that have been forked since the census. */
  private void kill(Tenant tenant, List<Member> living) throws IOException, InterruptedException {
    if (tenant.isNode()) {
      tenant
          .node()
          .local()
          .flatMap(local -> local.server().latest())
          .ifPresent(life -> life.provoked().set(true));
    }
    var _ =
        Signal.KILL.toGroups(
            living.stream()
                .filter(census::hasOwnGroup)
                .map(member -> member.process().group())
                .distinct()
                .toList());
    for (Member member : living) {
      ProcessState process = member.process();
      if (ProcessTable.lives(process.pid(), process.startTicks())) {
        ProcessHandle.of(process.pid()).ifPresent(ProcessHandle::destroyForcibly);
      }
    }
  }

  /** Stops watching, and kills what is left of the condemned. */
  @Override
  public void close() {
    closed = true;
    threads.forEach(Thread::interrupt);
    try {
      boolean ended = true;
      for (Thread thread : threads) {
        ended &= thread.join(CLOSE_LIMIT);
      }
      if (ended && !condemned.isEmpty()) {
        var _ = Deadline.in(CLOSE_LIMIT).poll(this::killRest);
      }
    } catch (IOException e) {
      LOG.warn("cannot kill the processes that exceeded a bound: {}", e.toString());
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }

  /** Returns whether none was left. All client programs go, since all run the same code. */
  private boolean killRest() throws IOException, InterruptedException {
    boolean none = true;
    boolean clients = condemned.stream().anyMatch(tenant -> !tenant.isNode());
    for (Map.Entry<Tenant, List<Member>> each : census.take().entrySet()) {
      List<Member> living = each.getValue().stream().filter(it -> !it.process().dead()).toList();
      boolean due = each.getKey().isNode() ? condemned.contains(each.getKey()) : clients;
      if (due && !living.isEmpty()) {
        kill(each.getKey(), living);
        none = false;
      }
    }
    return none;
  }

  /** The detail of the event for an offender that something else has watched. */
  public static String overrunText(String title, Bounds.Resource resource, long limit) {
    return Excess.sentences(title, resource, Excess.exceeded(resource, limit));
  }
}
