package released.crashes;

import dev.assay.checker.Checker;
import dev.assay.checker.history.Entry;
import dev.assay.checker.history.OperationRecord;
import dev.assay.checker.history.Operations;
import dev.assay.checker.verdict.Guarantee;
import dev.assay.core.generator.Generators;
import dev.assay.core.run.Seed;
import dev.assay.core.spi.Generator;
import dev.assay.core.spi.Operation;
import dev.assay.core.spi.Workload;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Writes one key again and again, also after a crash. */
public final class Rewrites implements Workload {
  @Override
  public String name() {
    return "rewrites";
  }

  @Override
  public String description() {
    return "Write one key again and again.";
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
    return writes(seed, "k", 0);
  }

  @Override
  public Optional<Writes> afterCrash() {
    return Optional.of((seed, keys, first) -> writes(seed, keys.getFirst(), first));
  }

  private static Generator writes(Seed seed, String key, long first) {
    return Generators.numbered(seed, (_, number) -> new Operation("write", key, first + number));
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
    List<Entry> empty =
        Operations.ofClients(history).stream()
            .filter(each -> each.ok() && each.invoke().f().equals("read"))
            .map(OperationRecord::result)
            .filter(read -> "k".equals(read.key()) && read.value() == null)
            .toList();
    return empty.isEmpty()
        ? Guarantee.valid("kept", "The key always had a value.", Map.of())
        : Guarantee.invalid("kept", "lost-write", "The key is empty.", List.of(), empty);
  }
}
