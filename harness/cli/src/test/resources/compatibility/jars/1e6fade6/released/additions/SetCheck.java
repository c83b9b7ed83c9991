package released.additions;

import dev.assay.checker.Limits;
import dev.assay.checker.formats.HistoryFiles;
import dev.assay.checker.formats.HistoryFormat;
import dev.assay.checker.formats.Meaning;
import dev.assay.checker.history.Entry;
import dev.assay.checker.history.OperationRecord;
import dev.assay.checker.history.Operations;
import dev.assay.checker.judge.Judge;
import dev.assay.checker.judge.ModelCheckers;
import dev.assay.checker.judge.ModelSettings;
import dev.assay.checker.txn.Consistency;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.function.UnaryOperator;

/** Checks an EDN history with set-full: once with stale reads allowed, and once without. */
public final class SetCheck implements UnaryOperator<String> {
  @Override
  public String apply(String edn) {
    try (var in = new ByteArrayInputStream(edn.getBytes(StandardCharsets.UTF_8))) {
      List<Entry> history = HistoryFiles.read(in, HistoryFormat.EDN).entries();
      ModelSettings settings = ModelSettings.of(Meaning.JEPSEN, Consistency.PREFIX);
      List<String> completed =
          Operations.ofClients(history).stream()
              .filter(OperationRecord::ok)
              .map(OperationRecord::f)
              .toList();
      return "%s: %s, %s"
          .formatted(
              completed, verdict(history, settings), verdict(history, settings.failingOnStale()));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static String verdict(List<Entry> history, ModelSettings settings) {
    var checkers = List.of(ModelCheckers.of("set-full", settings).orElseThrow());
    Limits limits = new Limits(60_000, 1 << 26, true, false);
    return Judge.judge(history, checkers, limits).verdict().word();
  }
}
