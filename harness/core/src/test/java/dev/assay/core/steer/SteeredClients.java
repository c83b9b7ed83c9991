package dev.assay.core.steer;

import dev.assay.checker.Checker;
import dev.assay.checker.history.Actor;
import dev.assay.checker.history.Entry;
import dev.assay.checker.history.EntryType;
import dev.assay.core.fault.ActionKind;
import dev.assay.core.fault.Evidence;
import dev.assay.core.fault.FaultAction;
import dev.assay.core.fault.FaultAction.Link;
import dev.assay.core.fault.FaultReport;
import dev.assay.core.fault.Traffic;
import dev.assay.core.run.RunSpec;
import dev.assay.core.run.Seed;
import dev.assay.core.runner.VirtualTimeDriver;
import dev.assay.core.spi.Cluster;
import dev.assay.core.spi.Cluster.NodeEvent;
import dev.assay.core.spi.Cluster.NodeStatus;
import dev.assay.core.spi.Context;
import dev.assay.core.spi.Generator;
import dev.assay.core.spi.Generator.Next;
import dev.assay.core.spi.Operation;
import dev.assay.core.spi.Workload;
import dev.assay.core.spi.Workload.Ability;
import dev.assay.core.view.ClusterView;
import dev.assay.core.view.Elections;
import dev.assay.history.fault.FaultKind;
import java.util.ArrayList;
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
 * Six steered clients on three nodes, of which n1 leads. Clients 0 to 2 are the first of n1 to n3.
 * A request succeeds after a millisecond, unless the test has made its node {@link #deaf}.
 */
final class SteeredClients {
  static final long MILLI = Steering.MILLI;
  static final int RATE = 50;
  static final long PATIENCE_NANOS = 1_000 * MILLI;
  private static final List<String> NODES = List.of("n1", "n2", "n3");
  private static final int SLOTS = 6;

  final ClientSteering steering;
  final Set<String> deaf = new HashSet<>();

  /** The nodes whose requests fail at once. */
  final Set<String> refusing = new HashSet<>();

  /** The invocations that have no answer, by client. */
  final Map<Integer, Entry> open = new TreeMap<>();

  /** The operations that the steering has called blocked. */
  final Set<Long> blocked = new HashSet<>();

  private final VirtualTimeDriver driver = new VirtualTimeDriver();
  private final Nodes nodes = new Nodes();
  private final ClusterView view = new ClusterView(driver, nodes);
  private long operations;
  private long changedNanos;

  /** Without keys, the workload is one whose clients hold sessions. */
  SteeredClients(boolean keyed) {
    var spec =
        RunSpec.of("fake")
            .withCluster("sim")
            .withWorkload("keys")
            .withClients(SLOTS, RATE, 1)
            .withSeed(1);
    var workload = new Keys(keyed);
    var elections = new Elections(view, nodes, () -> {});
    steering = new ClientSteering(spec, workload, workload.from(0), view, elections);
    view.ask("n1", () -> {});
    advance();
    steering.nodes.blind(false);
  }

  long now() {
    return driver.now();
  }

  /** Runs for this long, and returns the invocations. */
  List<Entry> run(long millis) {
    List<Entry> sent = new ArrayList<>();
    for (long left = millis; left > 0; left--) {
      blocked.addAll(steering.blocked.find(now(), changedNanos, PATIENCE_NANOS));
      while (steering.next(context()) instanceof Next.Emit emit) {
        sent.add(invoke(emit));
      }
      advance();
      for (int client : List.copyOf(open.keySet())) {
        if (!deaf.contains(node(client))) {
          steering.update(context(), answer(client));
        }
      }
    }
    return sent;
  }

  void isolate(String node) {
    List<Link> links =
        NODES.stream().filter(it -> !it.equals(node)).map(it -> new Link(node, it)).toList();
    FaultKind kind = FaultKind.PARTITION_ONE;
    var action =
        new FaultAction(0, ActionKind.of(kind.action()).orElseThrow(), List.of(), links, Map.of());
    view.begun(kind, new FaultReport(new Evidence(true, "", Map.of()), action, List.of()));
    changedNanos = now();
  }

  void heal() {
    view.healed(0);
    changedNanos = now();
  }

  static int client(Entry entry) {
    return entry.actor() instanceof Actor.Client(int process, _) ? process : -1;
  }

  private static String node(int client) {
    return NODES.get(client % NODES.size());
  }

  private Entry invoke(Next.Emit emit) {
    Entry entry =
        Entry.line(0, EntryType.INVOKE, new Actor.Client(emit.process()), emit.operation().f(), 1)
            .withKey(emit.operation().key())
            .withOp(operations++)
            .withTime(now());
    open.put(emit.process(), entry);
    steering.update(context(), entry);
    return entry;
  }

  private Entry answer(int client) {
    EntryType type = refusing.contains(node(client)) ? EntryType.FAIL : EntryType.OK;
    return Objects.requireNonNull(open.remove(client)).withType(type).withTime(now());
  }

  private Context context() {
    List<Integer> free =
        IntStream.range(0, SLOTS).filter(it -> !open.containsKey(it)).boxed().toList();
    return new Context(now(), free, SLOTS, NODES);
  }

  private void advance() {
    long until = now() + MILLI;
    driver.at(until, () -> {});
    var _ = driver.runUntil(() -> now() >= until, until + MILLI);
  }

  /** Writes a new key, and then reads it. */
  private record Keys(boolean keyed) implements Workload {
    Generator from(long count) {
      var operation = new Operation(count % 2 == 0 ? "write" : "read", "k" + count / 2, null);
      return context ->
          new Next.Emit(operation, context.free().getFirst(), context.nowNanos(), from(count + 1));
    }

    @Override
    public String name() {
      return "keys";
    }

    @Override
    public List<String> operations() {
      return List.of("read", "write");
    }

    @Override
    public Operation probe() {
      return Operation.PROBE;
    }

    @Override
    public Generator main(Seed seed, int concurrency) {
      return from(0);
    }

    @Override
    public List<Checker> checkers() {
      return List.of();
    }

    @Override
    public Set<Ability> abilities() {
      return keyed ? Set.of(Ability.STRETCHES) : Set.of();
    }

    @Override
    public Optional<String> keyRead() {
      return keyed ? Optional.of("read") : Optional.empty();
    }
  }

  private static final class Nodes implements Cluster, Traffic {
    @Override
    public List<String> nodes() {
      return NODES;
    }

    @Override
    public void status(String node, Consumer<NodeStatus> done) {
      done.accept(new NodeStatus(true, node.equals("n1") ? "leader" : "follower", 1, ""));
    }

    @Override
    public void start(Consumer<String> done) {}

    @Override
    public void inject(FaultAction action, Consumer<Evidence> done) {}

    @Override
    public void heal(FaultAction action, Consumer<Evidence> done) {}

    @Override
    public void listen(Consumer<NodeEvent> listener) {}

    @Override
    public void close() {}

    @Override
    public void stop(Runnable done) {}

    @Override
    public void lag(long nanos) {}

    @Override
    public long sent(Link link) {
      return 0;
    }

    @Override
    public long delivered(Link link) {
      return 0;
    }
  }
}
