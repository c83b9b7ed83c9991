package dev.assay.history.formats;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.assay.checker.history.Entry;
import dev.assay.checker.history.EntrySource;
import dev.assay.checker.history.HistoryException;
import dev.assay.checker.history.LineFields;
import dev.assay.checker.history.LineScanner;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The scanner of usual lines against the full parsers, on random lines and damaged ones. */
class LineScannerTest {
  private static final String DAMAGE = " \t\r,:;\"\\#'^[]{}()-+./019eENMaé\0";
  private static final List<String> ATOMS =
      List.of(
          ("0 7 -3 -0 007 1.0 1e3 999999999999999999 9223372036854775807 9223372036854775808 true"
                  + " false nil null \"\" \"a\" \"a\\n\" \"é\" :k :a/b ::k 1N 0x1f 1/2 sym")
              .split(" ", -1));

  private static String value(Random random, boolean edn, int depth) {
    int shape = depth > 2 ? 0 : random.nextInt(6);
    if (shape < 3) {
      return random.nextBoolean()
          ? Integer.toString(random.nextInt(5))
          : ATOMS.get(random.nextInt(ATOMS.size()));
    }
    List<String> parts = new ArrayList<>();
    for (int left = random.nextInt(4); left > 0; left--) {
      String name = shape == 5 ? name(edn, "n" + random.nextInt(4)) : "";
      parts.add(name + value(random, edn, depth + 1));
    }
    String inside = String.join(edn ? " " : ",", parts);
    return shape == 5
        ? "{" + inside + "}"
        : shape == 4 && edn ? "#{" + inside + "}" : "[" + inside + "]";
  }

  private static String name(boolean edn, String name) {
    return edn ? ":" + name + " " : "\"" + name + "\":";
  }

  private static String line(Random random, boolean edn) {
    List<String> more = List.of("key", "error", "node", "time", "other", "hint", "assay/op", "f");
    StringBuilder line = new StringBuilder(edn && random.nextBoolean() ? "#jepsen.history.Op" : "");
    line.append(
        edn
            ? "{:type :invoke, :process 1, :f :write, "
            : "{\"index\":0,\"type\":\"invoke\",\"process\":1,\"f\":\"write\",");
    for (int left = random.nextInt(3); left > 0; left--) {
      line.append(name(edn, more.get(random.nextInt(more.size()))));
      line.append(value(random, edn, 2)).append(',');
    }
    line.append(name(edn, "value")).append(value(random, edn, 0)).append('}');
    for (int left = random.nextInt(3); left > 0; left--) {
      int at = random.nextInt(line.length());
      String put =
          random.nextInt(3) == 0 ? "" : "" + DAMAGE.charAt(random.nextInt(DAMAGE.length()));
      line.replace(at, at + random.nextInt(2), put);
    }
    return line.toString();
  }

  private static List<Object> read(String text, boolean edn) throws IOException {
    List<Object> found = new ArrayList<>();
    try {
      EntrySource source =
          HistoryFiles.open(
              new ByteArrayInputStream(text.getBytes(UTF_8)),
              edn ? HistoryFormat.EDN : HistoryFormat.JSONL);
      for (Entry entry = source.next(); entry != null; entry = source.next()) {
        found.add(entry);
      }
    } catch (HistoryException e) {
      found.add(String.valueOf(e.getMessage()));
    }
    return found;
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  @Tag("runs")
  void acceptedLinesMatchTheFullParser(boolean edn) throws IOException {
    LineScanner scanner = new LineScanner(edn);
    int all = Integer.getInteger("assay.histories", 8_000);
    int accepted = 0;
    Random random = new Random(1);
    for (int round = 0; round < all; round++) {
      String line = line(random, edn);
      // The padding lets a scanner that has seen other lines take its shortcuts up to the end.
      byte[] padded = (line + "\n" + " ".repeat(20)).getBytes(UTF_8);
      LineScanner fresh = new LineScanner(edn);
      int next = scanner.scan(padded, 0);
      assertThat(next).as(line).isEqualTo(fresh.scan(padded, 0));
      if (next >= 0) {
        accepted++;
        for (LineFields.Field field : LineFields.Field.values()) {
          assertThat(scanner.fields().get(field)).as(line).isEqualTo(fresh.fields().get(field));
        }
        String declined = (edn ? "#_ 0 " : "/**/") + line + "\n";
        assertThat(scanner.scan(declined.getBytes(UTF_8), 0)).isNegative();
        assertThat(read(line + "\n", edn)).as(line).isEqualTo(read(declined, edn));
      }
    }
    assertThat(accepted).isBetween(all / 10, all * 9 / 10);
  }

  @Test
  void aRebalanceLogBecomesAStep() throws IOException {
    String line =
        "{:type :invoke, :process 1, :f :poll, :value [[:poll]],"
            + " :rebalance-log [{:type :revoked, :keys [1 2]} {:type :assigned, :keys [3]}]}\n";
    assertThat(((Entry) read(line, true).getFirst()).value())
        .isEqualTo(List.of(List.of("poll"), List.of("rebalance", List.of(1L, 2L, 3L))));
  }

  @Test
  void linesAreCountedAcrossSwitchesBetweenScannerAndParser() throws IOException {
    String usual = "{:type :invoke, :process %d, :f :read}";
    List<String> forms =
        List.of(
            usual + "\n",
            usual + " ; é\r\n",
            usual.replace(", ", "\n") + "\n",
            "\n" + usual + "\r\n");
    String text =
        IntStream.range(0, 20_000)
            .mapToObj(at -> forms.get(at % 7 % forms.size()).formatted(at))
            .collect(Collectors.joining("", "[", "{:type :wrong}\n]"));
    List<Object> found = read(text, true);
    assertThat(found).hasSize(20_001);
    assertThat(found.getLast())
        .isEqualTo("line %d: unknown type :wrong".formatted(text.lines().count() - 1));
  }
}
