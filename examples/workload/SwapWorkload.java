import dev.assay.checker.Checker;
import dev.assay.checker.history.Entry;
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
    // One more swap per node. After an unknown outcome, the process and so the number are new.
    return Generators.eachNode(Generators.untilOk(it -> lastSwap(it.free()).next(it)));
  }

  private static Generator lastSwap(List<Integer> free) {
    return Generators.once(new Operation("swap", "slot", free.isEmpty() ? 0 : -1L - free.get(0)));
  }

  @Override
  public Set<Ability> abilities() {
    return Set.of(Ability.STRETCHES, Ability.CRASH_STATES);
  }

  @Override
  public List<Checker> checkers() {
    return List.of((history, _) -> List.of(check(history)));
  }

  private static Guarantee check(List<Entry> history) {
    List<OperationRecord> swaps = Operations.ofClients(history);
    Map<Object, OperationRecord> stored = new HashMap<>();
    // A swap with an unknown outcome may have stored its number.
    swaps.stream().filter(it -> !it.failed()).forEach(it -> stored.put(it.invoke().value(), it));
    Map<Object, OperationRecord> returned = new HashMap<>();
    for (OperationRecord swap : swaps.stream().filter(OperationRecord::ok).toList()) {
      Object old = swap.result().value();
      OperationRecord source = stored.get(old);
      boolean possible =
          source != null && !source.equals(swap) && source.invokeIndex() < swap.returnIndex();
      if (old != Nil.NIL && !possible) {
        return invalid("phantom", "A swap returned " + old + ", which no other had stored.", swap);
      }
      OperationRecord first = returned.put(old, swap);
      if (first != null) {
        return invalid("lost-update", "Two swaps both replaced " + old + ".", first, swap);
      }
    }
    return Guarantee.valid("atomic-swap", returned.size() + " values came back once.", Map.of());
  }

  private static Guarantee invalid(String anomaly, String reason, OperationRecord... swaps) {
    List<Entry> evidence = new Finding(reason, List.of(), Finding.lines(swaps)).evidence();
    return Guarantee.invalid("atomic-swap", anomaly, reason, List.of(), evidence);
  }
}
