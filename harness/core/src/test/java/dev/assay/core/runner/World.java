package dev.assay.core.runner;

import dev.assay.checker.Checker;
import dev.assay.checker.history.Entry;
import dev.assay.checker.history.EntryJson;
import dev.assay.checker.history.EntryType;
import dev.assay.checker.history.Nil;
import dev.assay.core.fault.ActionKind;
import dev.assay.core.fault.Evidence;
import dev.assay.core.fault.FaultAction;
import dev.assay.core.fault.FaultReport;
import dev.assay.core.fault.Injection;
import dev.assay.core.fault.PlannedFault;
import dev.assay.core.generator.Generators;
import dev.assay.core.run.HistorySink;
import dev.assay.core.run.RunSpec;
import dev.assay.core.run.Seed;
import dev.assay.core.runner.Runner.RunCompletion;
import dev.assay.core.runner.Runner.RunParts;
import dev.assay.core.spi.Client;
import dev.assay.core.spi.Cluster;
import dev.assay.core.spi.Cluster.NodeStatus;
import dev.assay.core.spi.Generator;
import dev.assay.core.spi.Nemesis;
import dev.assay.core.spi.Operation;
import dev.assay.core.spi.Outcome;
import dev.assay.core.spi.Workload;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.LongPredicate;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * A service of one register, its clients, its nodes and its nemesis, in virtual time: replies take
 * a random time, and some are lost. What goes wrong beyond that is set by the test.
 */
final class World {
  static final long MILLI = 1_000_000;
  static final long SECOND = 1_000 * MILLI;
  static final List<String> NODES = List.of("n1", "n2", "n3");

  final VirtualTimeDriver driver = new VirtualTimeDriver();
  final List<Entry> history = new ArrayList<>();
  final FakeCluster cluster = new FakeCluster();
  final FakeNemesis nemesis = new FakeNemesis();
  private final RandomGenerator random;
  private final long seed;
  private Object register = Nil.NIL;

  double lost = 0.02;
  double silentlyLost = 0.5;
  boolean clientsHang;
  boolean clientsThrow;
  boolean factoryThrows;
  boolean followersRefuse;
  boolean followsLeader;
  String answeredBy = "";

  /**
   * Whether an operation fails without an answer, given the time at which its client was opened.
   */
  LongPredicate unserved = _ -> false;

  final List<Operation> unrecorded = new ArrayList<>();
  long openNanos;
  int opened;
  int closed;
  double rate;
  List<PlannedFault> plan = List.of();

  World(long seed) {
    this.seed = seed;
    this.random = new Seed(seed).fork("world").random();
  }

  /** The nodes. */
  final class FakeCluster implements Cluster {
    String problem = "";
    boolean startHangs;
    boolean statusHangs;
    boolean remembers;
    boolean looking;
    final List<String> queried = new ArrayList<>();
    String leader = "n1";
    long epoch = 1;
    final Map<String, Long> epochs = new HashMap<>();
    final Map<String, String> modes = new HashMap<>();
    final Map<String, Long> statusNanos = new HashMap<>();
    private @Nullable Consumer<NodeEvent> listener;

    @Override
    public List<String> nodes() {
      return NODES;
    }

    @Override
    public void start(Consumer<String> done) {
      if (!startHangs) {
        driver.at(driver.now() + 100 * MILLI, () -> done.accept(problem));
      }
    }

    @Override
    public void status(String node, Consumer<NodeStatus> done) {
      queried.add(node);
      if (!statusHangs) {
        String mode = looking ? "looking" : node.equals(leader) ? "leader" : "follower";
        String reported = modes.getOrDefault(node, mode);
        driver.at(
            driver.now() + statusNanos.getOrDefault(node, MILLI),
            () ->
                done.accept(
                    new NodeStatus(
                        true,
                        reported,
                        epochs.getOrDefault(node, epoch),
                        reported,
                        Map.of(),
                        "",
                        remembers)));
      }
    }

    @Override
    public String logEnd(String node) {
      return "last line of " + node;
    }

    @Override
    public boolean clientsFollowLeader() {
      return followsLeader;
    }

    void tell(NodeEvent event) {
      if (listener != null) {
        listener.accept(event);
      }
    }

    @Override
    public void inject(FaultAction action, Consumer<Evidence> done) {
      throw new UnsupportedOperationException();
    }

    @Override
    public void heal(FaultAction action, Consumer<Evidence> done) {
      throw new UnsupportedOperationException();
    }

    @Override
    public void listen(Consumer<NodeEvent> told) {
      listener = told;
    }

    @Override
    public void close() {}
  }

  /** Changes the leader at every fault. */
  final class FakeNemesis implements Nemesis {
    boolean hangs;
    boolean throwsAtBegin;
    boolean healFails;
    final List<String> calls = new ArrayList<>();

    @Override
    public void begin(Injection fault, Consumer<FaultReport> done) {
      calls.add("begin " + fault.id());
      if (throwsAtBegin) {
        throw new IllegalStateException("no such thing");
      }
      cluster.leader = NODES.get(fault.id() % NODES.size());
      cluster.epoch++;
      answer(done);
    }

    @Override
    public void end(int id, Consumer<FaultReport> done) {
      calls.add("end " + id);
      if (healFails) {
        done.accept(report(Evidence.unproven("still there").with("healFailed", true)));
      } else {
        answer(done);
      }
    }

    private void answer(Consumer<FaultReport> done) {
      if (!hangs) {
        driver.after(
            50 * MILLI, () -> done.accept(report(new Evidence(true, "seen", Map.of("n", 3)))));
      }
    }

    private static FaultReport report(Evidence evidence) {
      return new FaultReport(
          evidence,
          new FaultAction(0, ActionKind.KILL, List.of("n1"), List.of(), Map.of()),
          List.of());
    }
  }

  private final class SlowClient extends FakeClient implements SlowToOpen {
    private SlowClient(int process) {
      super(process);
    }

    @Override
    public void open(Runnable done) {
      driver.after(openNanos, done);
    }

    @Override
    public boolean isOpening() {
      return false;
    }
  }

  private class FakeClient implements Client {
    private final int process;
    private final long openedNanos = driver.now();

    private FakeClient(int process) {
      this.process = process;
    }

    @Override
    public void invoke(Operation operation, Consumer<Outcome> completion) {
      boolean setUp = operation.f().equals("set-up");
      if (setUp) {
        unrecorded.add(operation);
      }
      if (unserved.test(openedNanos)) {
        completion.accept(new Outcome.Fail("no such stream", false));
        return;
      }
      if (followersRefuse && process % NODES.size() != 0) {
        completion.accept(new Outcome.Fail("not the leader"));
        return;
      }
      if (clientsThrow && !setUp) {
        throw new AssertionError("a bug of the client");
      }
      if (clientsHang && !setUp) {
        return;
      }
      long there = driver.now() + random.nextLong(2 * MILLI);
      driver.at(
          there,
          () -> {
            Object seen = apply(operation);
            long back = driver.now() + random.nextLong(2 * MILLI);
            if (setUp || random.nextDouble() >= lost) {
              driver.at(back, () -> completion.accept(new Outcome.Ok(seen, null)));
            } else if (random.nextDouble() >= silentlyLost) {
              driver.at(back, () -> completion.accept(new Outcome.Info("connection lost")));
            }
          });
    }

    private @Nullable Object apply(Operation operation) {
      switch (operation.f()) {
        case "read" -> {
          return register;
        }
        case "write" -> register = Objects.requireNonNull(operation.value());
        default -> {}
      }
      return null;
    }

    @Override
    public String session() {
      return "s" + process;
    }

    @Override
    public String answeredBy() {
      return answeredBy;
    }

    @Override
    public void close() {
      closed++;
    }
  }

  private static final class RegisterWork implements Workload {
    @Override
    public String name() {
      return "register";
    }

    @Override
    public List<String> operations() {
      return List.of("read", "write");
    }

    @Override
    public Generator main(Seed seed, int concurrency) {
      return Generators.repeat(
          seed,
          random ->
              random.nextBoolean()
                  ? new Operation("read", "k", null)
                  : new Operation("write", "k", random.nextLong(1_000_000)));
    }

    @Override
    public Generator finalReads(List<String> keys) {
      Operation read = new Operation("read", keys.getFirst(), null);
      return Generators.eachNode(Generators.untilOk(read));
    }

    @Override
    public Operation probe() {
      return Operation.PROBE;
    }

    @Override
    public List<Checker> checkers() {
      return List.of();
    }
  }

  Runner runner(RunnerSettings settings) {
    return runner(settings, history::add);
  }

  Runner runner(RunnerSettings settings, HistorySink sink) {
    long limit = settings.timeLimitNanos() / MILLI;
    RunSpec spec =
        RunSpec.of("fake")
            .withCluster("sim")
            .withFaults(List.of("kill"))
            .withClients(10, rate, limit)
            .withSeed(seed);
    Client.Factory factory =
        (process, _) -> {
          if (factoryThrows) {
            throw new IllegalStateException("no connection");
          }
          opened++;
          return openNanos > 0 ? new SlowClient(process) : new FakeClient(process);
        };
    return new Runner(
        new RunParts(spec, plan, driver, cluster, _ -> nemesis, new RegisterWork(), factory, sink),
        settings,
        RunnerOptions.NONE);
  }

  /** Runs to the end, or fails after so much virtual time. */
  RunCompletion run(RunnerSettings settings, long limitNanos) {
    CompletableFuture<RunCompletion> end = runner(settings).start();
    if (!driver.runUntil(end::isDone, limitNanos)) {
      throw new AssertionError("still running at " + driver.now() / SECOND + " s");
    }
    return end.join();
  }

  static List<PlannedFault> faults(int count) {
    List<PlannedFault> plan = new ArrayList<>();
    for (int id = 0; id < count; id++) {
      plan.add(new PlannedFault(id, "kill", (id + 1) * SECOND, SECOND / 2, Map.of("size", 1)));
    }
    return plan;
  }

  String text() {
    StringBuilder text = new StringBuilder();
    history.forEach(entry -> text.append(EntryJson.toLine(entry)).append('\n'));
    return text.toString();
  }

  List<String> events() {
    return history.stream()
        .filter(entry -> entry.type() == EntryType.EVENT)
        .map(entry -> entry.f().equals("phase") ? "phase " + entry.value() : entry.f())
        .toList();
  }

  Map<EntryType, Long> counts() {
    Map<EntryType, Long> counts = new HashMap<>();
    history.forEach(entry -> counts.merge(entry.type(), 1L, Long::sum));
    return counts;
  }
}
