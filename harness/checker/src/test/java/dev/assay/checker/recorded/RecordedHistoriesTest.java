package dev.assay.checker.recorded;

import static org.assertj.core.api.Assertions.assertThat;

import dev.assay.checker.Limits;
import dev.assay.checker.history.Entry;
import dev.assay.checker.history.Operations;
import dev.assay.checker.judge.CheckRegistry;
import dev.assay.checker.judge.ModelSettings;
import dev.assay.checker.txn.Consistency;
import dev.assay.checker.verdict.Guarantee;
import dev.assay.history.formats.HistoryFiles;
import dev.assay.history.formats.HistoryFormat;
import dev.assay.history.formats.Meaning;
import dev.assay.history.formats.RecordedHistory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Test;

/**
 * Histories that other people recorded are judged as those people say. They are no part of the
 * project: {@code -Dassay.recorded} names a folder of them, with an {@code expected.tsv} that says
 * of each its file, model, verdict, settings, and how many operations it has.
 *
 * <p>A user of {@code assay check} knows nothing of how a file was meant. So of the settings only
 * the consistency counts here, which is a question and no reading of the file.
 */
class RecordedHistoriesTest {
  private static final String FOLDER = "assay.recorded";
  private static final Pattern CONSISTENCY = Pattern.compile("--consistency (\\S+)");

  /** One line of the table; what it leaves out is empty. */
  private record Row(
      String file, String model, String expected, String settings, String operations) {
    static Row of(String line) {
      String[] cells = (line + "\t\t\t\t").split("\t", -1);
      return new Row(cells[0], cells[1], cells[2], cells[3], cells[4]);
    }

    Consistency consistency() {
      Matcher named = CONSISTENCY.matcher(settings);
      return named.find()
          ? Consistency.of(named.group(1)).orElseThrow()
          : Consistency.STRICT_SERIALIZABLE;
    }
  }

  @Test
  void verdictsMatchThoseOfTheOriginalAuthors() throws IOException {
    String named = System.getProperty(FOLDER);
    Path folder =
        Path.of(
            named != null
                ? named
                : Assumptions.abort(
                    "no recorded histories: -D%s=DIR (a whole path) names a folder of them"
                        .formatted(FOLDER)));
    List<Row> rows =
        Files.readAllLines(folder.resolve("expected.tsv")).stream()
            .filter(line -> !line.isBlank() && !line.startsWith("#"))
            .map(Row::of)
            .toList();
    assertThat(rows).as("histories named in %s", folder).isNotEmpty();
    List<String> wrong = new ArrayList<>();
    for (Row row : rows) {
      String found = judge(folder, row);
      if (!found.isEmpty()) {
        wrong.add("%s (%s): %s".formatted(row.file(), row.model(), found));
      }
    }
    assertThat(wrong).as("%d of %d histories", wrong.size(), rows.size()).isEmpty();
  }

  /** Says what is wrong; empty if all is as expected. */
  private static String judge(Path folder, Row row) {
    try {
      RecordedHistory recorded =
          HistoryFiles.recorded(folder.resolve(row.file()), HistoryFormat.AUTO);
      List<Entry> history = recorded.history().entries();
      Meaning meaning = recorded.meaning();
      int operations = Operations.ofClients(history).size();
      if (!row.operations().isEmpty() && Integer.parseInt(row.operations()) != operations) {
        return "%d operations were read, not %s".formatted(operations, row.operations());
      }
      Guarantee guarantee =
          new ClockDoubt(
                  CheckRegistry.named(row.model())
                      .orElseThrow()
                      .ofRecorded(ModelSettings.of(meaning, row.consistency()), meaning, false)
                      .getFirst())
              .check(history, Limits.DEFAULT)
              .getFirst();
      String verdict = guarantee.verdict().word();
      return verdict.equals(row.expected())
          ? ""
          : "%s, not %s: %s".formatted(verdict, row.expected(), guarantee.reason());
    } catch (IOException | RuntimeException unreadable) {
      return "not judged: " + unreadable;
    }
  }
}
