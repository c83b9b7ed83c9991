package dev.assay.report.history;

import static org.assertj.core.api.Assertions.assertThat;

import dev.assay.checker.history.Actor;
import dev.assay.checker.history.Entry;
import dev.assay.checker.history.EntryType;
import dev.assay.checker.history.Events;
import dev.assay.checker.txn.Consistency;
import dev.assay.checker.verdict.Guarantee;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Headlines, and the names that the pages give to things. */
final class PlainWordsTest {
  private final List<Entry> evidence = new ArrayList<>();

  private void did(String node, String f, EntryType outcome) {
    long op = evidence.size();
    for (EntryType type : List.of(EntryType.INVOKE, outcome)) {
      long at = evidence.size();
      evidence.add(
          Entry.line(at, type, new Actor.Client(13), f, 1L).withTime(at).withOp(op).withNode(node));
    }
  }

  private String headline(String guarantee, String anomaly) {
    return PlainWords.of(
        Guarantee.invalid(guarantee, anomaly, "Process 13 is wrong.", List.of(), evidence));
  }

  @Test
  void aStaleReadNamesBothNodes() {
    did("n1", "write", EntryType.OK);
    did("n2", "read", EntryType.OK);

    assertThat(headline("linearizable", "stale-read"))
        .isEqualTo("n2 returned an old value after n1 had acknowledged a write");
  }

  @Test
  void aWriteWithAnUnknownOutcomeIsNotCalledAcknowledged() {
    did("n1", "write", EntryType.INFO);
    did("n3", "read", EntryType.OK);
    did("n2", "cas", EntryType.OK);

    assertThat(headline("linearizable", "lost-write"))
        .isEqualTo("n2 acted on an old value after n3 had returned newer data");
  }

  @Test
  void aLostWriteIsCalledAcknowledgedOnlyIfItWasAndBlamesNoNode() {
    did("n1", "add", EntryType.OK);
    did("n2", "read", EntryType.OK);
    assertThat(headline("durable", "lost")).isEqualTo("an acknowledged write was lost");

    did("n1", "add", EntryType.INFO);
    assertThat(headline("linearizable", "missing-at-end"))
        .startsWith("a write that had been acknowledged or read was still missing");
  }

  @Test
  void noNodeIsBlamedIfEitherOfTwoReadsMayBeWrong() {
    did("n1", "read", EntryType.OK);
    did("n2", "read", EntryType.OK);
    Guarantee either =
        Guarantee.invalid("linearizable", "stale-read", "", List.of(), evidence)
            .withDetails(Map.of("ambiguous", true));

    assertThat(PlainWords.of(either)).startsWith("two operations disagree");
  }

  @Test
  void theFirstOfSeveralExitsIsNamed() {
    for (String node : List.of("n1", "n3")) {
      long at = evidence.size();
      evidence.add(
          Entry.line(at, EntryType.EVENT, new Actor.Node(node), Events.DIED, null).withTime(at));
    }
    assertThat(headline("survives", "node-exits")).startsWith("n1 exited");
  }

  @Test
  void aCycleThatNeedsRealTimeIsNotDescribedAsOneOfWrites() {
    assertThat(PlainWords.of("strict-serializable", "G0-realtime")).contains("than they ran");
    assertThat(PlainWords.of("strict-serializable", "G0")).contains("overwrote");
  }

  @Test
  void aUsersOwnGuaranteeKeepsItsReasonEvenIfItsAnomalyHasAFamiliarName() {
    assertThat(headline("atomic-swap", "phantom")).isEqualTo("Process 13 is wrong");
    assertThat(headline("order", "stale-read")).isEqualTo("Process 13 is wrong");
    assertThat(PlainWords.ofCause("atomic-swap", "lost"))
        .isEqualTo("“atomic-swap” is violated: lost");
  }

  @Test
  void everyDocumentedGuaranteeHasWordsForAnyAnomaly() throws IOException {
    String page = Files.readString(Path.of("../../docs/reference/guarantees.md"));
    List<String> names = new ArrayList<>(Consistency.names());
    page.substring(0, page.indexOf("## Lost for good"))
        .lines()
        .filter(line -> line.startsWith("| `") && line.split("\\|", -1).length == 4)
        .flatMap(line -> Pattern.compile("`([a-z-]+)`").matcher(line.split("\\|", -1)[1]).results())
        .forEach(name -> names.add(name.group(1)));
    names.removeAll(List.of("exercised", "valid", "invalid", "unknown"));

    assertThat(names)
        .contains("linearizable", "progress")
        .allSatisfy(name ->
            assertThat(PlainWords.of(name, "novel")).as(name).doesNotContain("is violated", "{"));
  }
}
