package released.workload;

import dev.assay.checker.Checker;
import dev.assay.checker.history.Entry;
import dev.assay.checker.history.OperationRecord;
import dev.assay.checker.history.Operations;
import dev.assay.checker.verdict.Guarantee;
import dev.assay.core.generator.Generators;
import dev.assay.core.run.Seed;
import dev.assay.core.spi.Context;
import dev.assay.core.spi.Generator;
import dev.assay.core.spi.Operation;
import dev.assay.core.spi.Workload;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Writes each key once. A later read of the key must return the value. */
public final class WriteOnce implements Workload {
  private static final long MILLISECOND = 1_000_000;

  @Override
  public String name() {
    return "write-once";
  }

  @Override
  public String description() {
    return "Write each key once, and read all keys at the end.";
  }

  @Override
  public List<String> operations() {
    return List.of("write");
  }

  @Override
  public List<String> needs() {
    return List.of("write", "read");
  }

  @Override
  public Operation probe() {
    return new Operation("read", "probe", null);
  }

  @Override
  public Generator main(Seed seed, int concurrency) {
    Generator writes = Generators.repeat(seed.fork(1), _ -> write("any"));
    Generator numbered = Generators.numbered(seed.fork(2), (_, number) -> write("n" + number));
    Generator keys = Generators.perKey(seed.fork("keys"), 2, "k", _ -> Generators.limit(1, writes));
    return Generators.phases(
        Generators.untilOk(write("first")),
        Generators.concat(
            List.of(Generators.once(write("once")), Generators.sequence(List.of(write("next"))))),
        Generators.timeLimit(100 * MILLISECOND, Generators.rate(seed, 50, numbered)),
        new Observed(Generators.stagger(seed, MILLISECOND, keys)));
  }

  private static Operation write(String key) {
    return new Operation("write", key, "written");
  }

  @Override
  public Generator finalReads(List<String> keys) {
    return Generators.eachNode(Generators.eachKey(keys, "read", null));
  }

  @Override
  public List<Checker> checkers() {
    return List.of((history, _) -> List.of(check(history)));
  }

  private static Guarantee check(List<Entry> history) {
    Set<String> written = new HashSet<>();
    int reads = 0;
    for (OperationRecord each : Operations.ofClients(history)) {
      if (each.ok() && each.invoke().f().equals("write")) {
        written.add(each.invoke().key());
      } else if (each.ok() && written.contains(each.invoke().key())) {
        reads++;
        if (!"written".equals(each.result().value())) {
          List<Entry> evidence = List.of(each.invoke(), each.result());
          return Guarantee.invalid("kept", "lost-write", "A key is empty.", List.of(), evidence);
        }
      }
    }
    return reads == 0
        ? Guarantee.invalid("kept", "unread", "No key was read.", List.of(), List.of())
        : Guarantee.valid("kept", "Every key that was read has its value.", Map.of());
  }

  /** A generator of the user's own, which takes each kind of result apart and rebuilds it. */
  private record Observed(Generator inner) implements Generator {
    @Override
    public Next next(Context context) {
      Context same =
          new Context(context.nowNanos(), context.free(), context.slots(), context.nodes());
      return switch (inner.next(same)) {
        case Next.Emit(Operation operation, int process, long at, Generator after) ->
            new Next.Emit(operation, process, at, after).then(new Observed(after));
        case Next.Pending(long retryAt, Generator after) ->
            new Next.Pending(retryAt, new Observed(after));
        default -> new Next.Exhausted();
      };
    }

    @Override
    public Generator update(Context context, Entry entry) {
      return new Observed(inner.update(context, entry));
    }
  }
}
