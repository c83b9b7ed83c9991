package dev.assay.core.runner;

import static org.assertj.core.api.Assertions.assertThat;

import dev.assay.checker.Checker;
import dev.assay.checker.history.Actor;
import dev.assay.checker.history.Entry;
import dev.assay.checker.history.EntryType;
import dev.assay.checker.history.Events;
import dev.assay.core.generator.Generators;
import dev.assay.core.run.Seed;
import dev.assay.core.spi.Context;
import dev.assay.core.spi.Generator;
import dev.assay.core.spi.Operation;
import dev.assay.core.spi.Workload;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A recovery with a user's workload, whose operations have their own names. */
class RecoveryStepsTest {
  private static final List<String> NODES = List.of("n1");
  private static final Context CONTEXT = new Context(0, List.of(0), 1, NODES);

  private final List<Entry> history = new ArrayList<>();

  /** Alternates gets and puts of unique values, and has {@code perKey} operations on each key. */
  private record Own(long perKey, String finalRead) implements Workload {
    @Override
    public String name() {
      return "own";
    }

    @Override
    public List<String> operations() {
      return List.of("get", "put");
    }

    @Override
    public List<String> reads() {
      return List.of("get");
    }

    @Override
    public Operation probe() {
      return Operation.PROBE;
    }

    @Override
    public Generator main(Seed seed, int concurrency) {
      return Generators.numbered(
          seed, (_, at) -> new Operation(at % 2 == 0 ? "get" : "put", "k" + at / perKey, at));
    }

    @Override
    public Generator finalReads(List<String> keys) {
      return Generators.eachKey(keys, finalRead, null);
    }

    @Override
    public List<Checker> checkers() {
      return List.of();
    }
  }

  /** Records this many of the generator's operations, and then a crash. */
  private List<Operation> record(Generator generator, int count) {
    List<Operation> sent = new ArrayList<>();
    while (sent.size() < count) {
      Generator.Next.Emit emit = (Generator.Next.Emit) generator.next(CONTEXT);
      generator = emit.after();
      sent.add(emit.operation());
      history.add(line(EntryType.INVOKE, emit.operation().f()).withKey(emit.operation().key()));
    }
    history.add(
        Entry.line(0, EntryType.EVENT, new Actor.Nemesis(), Events.CRASH, Map.of("first", NODES)));
    return sent;
  }

  private static Entry line(EntryType type, String f) {
    return Entry.line(0, type, new Actor.Client(0), f, null).withOp(1).withNode("n1");
  }

  private RecoverySteps recovery(Workload workload) {
    return new RecoverySteps(workload, new Seed(2), 1, history);
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 100, 9_000, Long.MAX_VALUE})
  void noValueIsWrittenAgainInAnyOfSeveralRecoveries(long perKey) {
    Own own = new Own(perKey, "get");
    List<Operation> all = record(own.main(new Seed(1), 1), 7);
    for (int crash = 0; crash < 3; crash++) {
      List<String> oldKeys = all.stream().map(Operation::key).toList();
      RecoverySteps steps = recovery(own);
      steps.write(NODES, 0, () -> {});
      List<Operation> writes = record(steps, 3);
      all.addAll(writes);

      assertThat(writes).extracting(Operation::f).containsOnly("put");
      assertThat(writes)
          .allMatch(write -> oldKeys.contains(write.key()) == (perKey == Long.MAX_VALUE));
    }
    assertThat(all).extracting(Operation::value).doesNotHaveDuplicates();
  }

  @Test
  void onlyASuccessfulWriteEndsTheWrites() {
    Own own = new Own(10, "get");
    var _ = record(own.main(new Seed(1), 1), 3);
    RecoverySteps steps = recovery(own);
    steps.write(NODES, 0, () -> {});

    assertThat(steps.update(CONTEXT, line(EntryType.OK, "get")).next(CONTEXT))
        .isInstanceOf(Generator.Next.Emit.class);
    assertThat(steps.update(CONTEXT, line(EntryType.OK, "put")).next(CONTEXT))
        .isInstanceOf(Generator.Next.Pending.class);
  }

  @ParameterizedTest
  @CsvSource({"get, true", "drain, false"})
  void aFinalReadIsSentEarlyOnlyIfTheMainPhaseHasItToo(String finalRead, boolean sent) {
    Own own = new Own(10, finalRead);
    var _ = record(own.main(new Seed(1), 1), 3);
    RecoverySteps steps = recovery(own);
    AtomicBoolean done = new AtomicBoolean();

    steps.readEarly("n1", () -> done.set(true));
    assertThat(steps.next(CONTEXT) instanceof Generator.Next.Emit).isEqualTo(sent);
    assertThat(done.get()).isEqualTo(!sent);

    steps.read(NODES, 0, 0, () -> {});
    assertThat(steps.next(CONTEXT)).isInstanceOf(Generator.Next.Emit.class);
  }
}
