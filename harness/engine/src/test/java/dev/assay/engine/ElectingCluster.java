package dev.assay.engine;

import dev.assay.checker.history.Nil;
import dev.assay.core.fault.Evidence;
import dev.assay.core.fault.FaultAction;
import dev.assay.core.fault.FaultAction.Link;
import dev.assay.core.fault.Traffic;
import dev.assay.core.runner.VirtualTimeDriver;
import dev.assay.core.spi.Client;
import dev.assay.core.spi.Cluster;
import dev.assay.core.spi.Operation;
import dev.assay.core.spi.Outcome;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/**
 * Registers on virtual time. A quorum without a leader elects one after a set time. A node that
 * cannot reach the leader drops requests, and a deposed leader claims to lead until it meets its
 * successor.
 */
final class ElectingCluster implements Cluster, Traffic {
  static final long MILLI = 1_000_000;

  final VirtualTimeDriver driver = new VirtualTimeDriver();
  final Map<Integer, FaultAction> faults = new TreeMap<>();

  /** The times from an election to the leader's removal, and to its first read. */
  final List<Long> reignMillis = new ArrayList<>();

  final List<Long> firstReadMillis = new ArrayList<>();

  long electionMillis = 200;
  long writeMillis = 2;
  long readOnlyFromMillis = Long.MAX_VALUE;
  int observers;

  /** After the first stretch, the deposed leader n1 answers no status for this long. */
  long rejoinMillis;

  int faultsDuringRejoin;
  private final Map<String, Long> rejoinNanos = new TreeMap<>();

  /** If positive, the leader denies its role for the second half of each such period. */
  long abdicatesEveryMillis;

  /** The bug: in this period, no election starts while a fault is active. */
  long stallFromMillis = Long.MAX_VALUE;

  long stallToMillis;

  boolean reportsRoles = true;
  String trafficError = "";

  /** The bug: a deposed leader answers reads from its own copy. */
  boolean readsWithoutQuorum;

  private final List<String> nodes;
  private final Map<String, Object> values = new HashMap<>();
  private final Map<String, Map<String, Object>> deposed = new TreeMap<>();
  private final Map<Link, Long> messages = new HashMap<>();
  private final Set<Link> cut = new HashSet<>();
  private final Set<String> stopped = new HashSet<>();
  private final Set<String> dead = new HashSet<>();
  private String leader = "n1";
  private long epoch = 1;
  private long electedNanos;
  private long dueNanos = -1;
  private boolean unread;

  ElectingCluster(int size) {
    nodes = IntStream.rangeClosed(1, size).mapToObj(at -> "n" + at).toList();
  }

  @Override
  public List<String> nodes() {
    return nodes;
  }

  @Override
  public List<String> voters() {
    return nodes.subList(0, nodes.size() - observers);
  }

  /** Starts the cluster, and later the observation of its traffic. */
  @Override
  public void start(Consumer<String> done) {
    done.accept(driver.now() == 0 ? "" : trafficError);
  }

  @Override
  public void status(String node, Consumer<NodeStatus> done) {
    boolean abdicated =
        abdicatesEveryMillis > 0
            && (driver.now() - electedNanos) / MILLI % abdicatesEveryMillis
                > abdicatesEveryMillis / 2;
    boolean claims = (node.equals(leader) && !abdicated) || deposed.containsKey(node);
    String mode = !reportsRoles ? "serving" : claims ? "leader" : "follower";
    NodeStatus status =
        stopped.contains(node) || driver.now() < rejoinNanos.getOrDefault(node, 0L)
            ? new NodeStatus(false, "", -1, "")
            : new NodeStatus(true, mode, deposed.containsKey(node) ? 0 : epoch, "");
    after(1, () -> done.accept(status));
  }

  @Override
  public void inject(FaultAction action, Consumer<Evidence> done) {
    if (rejoinNanos.values().stream().anyMatch(until -> driver.now() < until)) {
      faultsDuringRejoin++;
    }
    faults.put(action.id(), action);
    changed(done);
  }

  @Override
  public void heal(FaultAction action, Consumer<Evidence> done) {
    faults.remove(action.id());
    if (faults.isEmpty() && rejoinNanos.isEmpty()) {
      rejoinNanos.put("n1", driver.now() + rejoinMillis * MILLI);
    }
    changed(done);
  }

  private void changed(Consumer<Evidence> done) {
    cut.clear();
    stopped.clear();
    dead.clear();
    for (FaultAction fault : faults.values()) {
      switch (fault.kind()) {
        case CUT ->
            cut.addAll(fault.parameters().containsKey(OVERTAKE) ? List.of() : fault.links());
        case PAUSE -> stopped.addAll(fault.nodes());
        case KILL, STOP, POWER_LOSS -> dead.addAll(fault.nodes());
        default -> {}
      }
    }
    stopped.addAll(dead);
    leader = dead.contains(leader) ? "" : leader;
    deposed.keySet().removeIf(node -> dead.contains(node) || connects(node, leader));
    if (hasQuorum(leader) || voters().stream().noneMatch(this::hasQuorum)) {
      dueNanos = -1;
    } else if (dueNanos < 0 || dueNanos == stallToMillis * MILLI) {
      reignMillis.add((driver.now() - electedNanos) / MILLI);
      dueNanos = driver.now() + electionMillis * MILLI;
      long millis = driver.now() / MILLI;
      if (millis >= stallFromMillis && millis < stallToMillis && !faults.isEmpty()) {
        dueNanos = Math.max(dueNanos, stallToMillis * MILLI);
      }
      driver.at(dueNanos, this::elect);
    }
    after(1, () -> done.accept(new Evidence(true, "", Map.of())));
  }

  private void elect() {
    if (driver.now() != dueNanos) {
      return;
    }
    if (!leader.isEmpty()) {
      deposed.put(leader, new HashMap<>(values));
    }
    List<String> candidates = voters().stream().filter(this::hasQuorum).toList();
    leader = candidates.get((int) (epoch++ % candidates.size()));
    deposed.keySet().removeIf(node -> connects(node, leader));
    electedNanos = driver.now();
    dueNanos = -1;
    unread = true;
    replicate();
  }

  private void replicate() {
    for (String node : nodes) {
      if (connects(node, leader)) {
        messages.merge(new Link(leader, node), 2L, Long::sum);
        messages.merge(new Link(node, leader), 1L, Long::sum);
      }
    }
  }

  private boolean connects(String one, String other) {
    return !other.isEmpty()
        && !stopped.contains(one)
        && !stopped.contains(other)
        && !cut.contains(new Link(one, other))
        && !cut.contains(new Link(other, one));
  }

  private boolean hasQuorum(String node) {
    return 2 * voters().stream().filter(voter -> connects(voter, node)).count() > voters().size();
  }

  private void after(long millis, Runnable task) {
    driver.at(driver.now() + millis * MILLI, task);
  }

  Client client(String node) {
    return new Client() {
      @Override
      public void invoke(Operation operation, Consumer<Outcome> completion) {
        after(1, () -> receive(node, operation, completion));
      }

      @Override
      public String session() {
        return "";
      }

      @Override
      public void close() {}
    };
  }

  private void receive(String node, Operation operation, Consumer<Outcome> completion) {
    boolean read = Set.of("read", "get").contains(operation.f()) || operation.key() == null;
    String key = String.valueOf(operation.key());
    Map<String, Object> own = deposed.get(node);
    if (dead.contains(node) || (!read && driver.now() / MILLI >= readOnlyFromMillis)) {
      completion.accept(new Outcome.Fail("refused", false));
    } else if (stopped.contains(node)) {
      after(10, () -> receive(node, operation, completion));
    } else if (read && readsWithoutQuorum && own != null) {
      completion.accept(new Outcome.Ok(own.getOrDefault(key, Nil.NIL), null));
    } else if (connects(node, leader) && hasQuorum(leader)) {
      replicate();
      Outcome outcome =
          read ? read(node, key) : write(key, Objects.requireNonNull(operation.value()));
      after(read ? 1 : writeMillis, () -> completion.accept(outcome));
    }
  }

  private Outcome read(String node, String key) {
    if (unread && node.equals(leader)) {
      unread = false;
      firstReadMillis.add((driver.now() - electedNanos) / MILLI);
    }
    return new Outcome.Ok(values.getOrDefault(key, Nil.NIL), null);
  }

  private Outcome write(String key, Object value) {
    if (value instanceof List<?> pair && !pair.getFirst().equals(values.get(key))) {
      return new Outcome.Fail("mismatch", true);
    }
    values.put(key, value instanceof List<?> pair ? pair.getLast() : value);
    return new Outcome.Ok(null, null);
  }

  @Override
  public Optional<Traffic> traffic() {
    return Optional.of(this);
  }

  @Override
  public void stop(Runnable done) {
    done.run();
  }

  @Override
  public void lag(long nanos) {}

  @Override
  public long sent(Link link) {
    return messages.getOrDefault(link, 0L);
  }

  @Override
  public long delivered(Link link) {
    return sent(link);
  }

  @Override
  public void listen(Consumer<NodeEvent> listener) {}

  @Override
  public void close() {}
}
