import dev.assay.checker.Checker;
import dev.assay.checker.history.Nil;
import dev.assay.checker.history.OperationRecord;
import dev.assay.checker.history.Operations;
import dev.assay.checker.verdict.Finding;
import dev.assay.checker.verdict.Guarantee;
import dev.assay.core.generator.Generators;
import dev.assay.core.run.Seed;
import dev.assay.core.spi.Generator;
import dev.assay.core.spi.Operation;
import dev.assay.core.spi.Workload;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** A swap stores a unique number and returns the previous one. No number may come back twice. */
public final class SwapWorkload implements Workload {
  @Override
  public String name() {
    return "swap";
  }

  @Override
  public List<String> operations() {
    return List.of("swap");
  }

  @Override
  public Operation probe() {
    return new Operation("swap", "probe", 0);
  }

  @Override
  public Generator main(Seed seed, int concurrency) {
    return Generators.numbered(seed, (_, number) -> new Operation("swap", "slot", number));
  }

  @Override
  public Generator finalReads(List<String> keys) {
    return Generators.eachNode(
        Generators.untilOk(it -> {
          long last = it.free().isEmpty() ? 0 : -1L - it.free().getFirst(); // Unique per process.
          return Generators.once(new Operation("swap", "slot", last)).next(it);
        }));
  }

  @Override
  public Set<Ability> abilities() {
    return Set.of(Ability.STRETCHES, Ability.CRASH_STATES);
  }

  @Override
  public List<Checker> checkers() {
    return List.of((history, _) -> List.of(check(Operations.ofClients(history))));
  }

  private static Guarantee check(List<OperationRecord> swaps) {
    Map<Object, OperationRecord> stored = new HashMap<>(); // Includes swaps of unknown outcome.
    swaps.stream().filter(it -> !it.failed()).forEach(it -> stored.put(it.invoke().value(), it));
    Map<Object, OperationRecord> returned = new HashMap<>();
    for (OperationRecord swap : swaps.stream().filter(OperationRecord::ok).toList()) {
      Object old = swap.result().value();
      OperationRecord source = stored.get(old);
      boolean inTime = source != null && source.invokeIndex() < swap.returnIndex();
      if (old != Nil.NIL && (!inTime || swap.equals(source))) {
        return invalid("phantom", "A swap returned " + old + ", which no other had stored.", swap);
      }
      if (returned.put(old, swap) instanceof OperationRecord first) {
        return invalid("lost-update", "Two swaps both replaced " + old + ".", first, swap);
      }
    }
    return Guarantee.valid("atomic-swap", returned.size() + " values came back once.", Map.of());
  }

  private static Guarantee invalid(String anomaly, String reason, OperationRecord... swaps) {
    var evidence = new Finding(reason, List.of(), Finding.lines(swaps)).evidence();
    return Guarantee.invalid("atomic-swap", anomaly, reason, List.of(), evidence);
  }
}
