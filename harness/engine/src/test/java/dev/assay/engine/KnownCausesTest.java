package dev.assay.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.assay.checker.history.Actor;
import dev.assay.checker.history.Entry;
import dev.assay.checker.history.EntryType;
import dev.assay.checker.judge.Judgement;
import dev.assay.checker.verdict.Guarantee;
import dev.assay.checker.verdict.Verdict;
import dev.assay.core.run.RunDescription;
import dev.assay.core.run.RunFiles;
import dev.assay.core.run.RunSpec;
import dev.assay.core.spi.Violation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class KnownCausesTest {
  private static final Map<String, String> HOLES =
      Map.of("linearizable", "sync asks no quorum.", "durable", "never seen.");

  private static final RunDescription RUN =
      new RunDescription(
          RunSpec.of("zookeeper").withClients(1, 0, 1).withSeed(1),
          List.of(),
          "now",
          Map.of(),
          List.of(),
          Map.of());

  private static final Guarantee BROKEN =
      Guarantee.invalid(
          "linearizable", "stale", "r0 has no order.", List.of("A write."), List.of());

  private static Judgement judgement(Guarantee... guarantees) {
    return new Judgement(
        Verdict.INVALID,
        "r0 has no order.",
        List.of(guarantees),
        List.of(),
        List.of(),
        List.of(),
        List.of(),
        Optional.empty(),
        List.of());
  }

  @TempDir Path folder;

  private Judgement explained(Judgement judgement) {
    return KnownCauses.explained(
        judgement,
        RUN,
        new RunFiles(folder),
        List.of(),
        each -> HOLES.getOrDefault(each.guarantee().name(), ""));
  }

  @Test
  void aSystemCanLookForItsEvidenceInTheNodesLogs() throws IOException {
    RunFiles files = new RunFiles(folder);
    Files.createDirectories(files.nodeLog("n2").getParent());
    Files.writeString(files.nodeLog("n2"), "ERROR No snapshot found\n");
    Function<Violation, String> logged =
        each -> each.logged().test("No snapshot") + " " + each.logged().test("out of order");
    Judgement explained = KnownCauses.explained(judgement(BROKEN), RUN, files, List.of(), logged);
    assertThat(explained.guarantees().getFirst().story().getLast()).endsWith("true false");
  }

  @Test
  void aFaultThatBeganAfterTheEvidenceIsNoCause() {
    Entry read = Entry.line(1, EntryType.OK, new Actor.Client(0), "read", 1L);
    List<Entry> history =
        List.of(
            Entry.line(0, EntryType.INVOKE, new Actor.Nemesis(), "kill", Map.of()),
            read,
            Entry.line(2, EntryType.INVOKE, new Actor.Nemesis(), "power-loss", Map.of()));
    Guarantee stale = Guarantee.invalid("linearizable", "stale", "", List.of(), List.of(read));
    Judgement explained =
        KnownCauses.explained(
            judgement(stale), RUN, new RunFiles(folder), history, each -> each.faults().toString());
    assertThat(explained.guarantees().getFirst().story())
        .endsWith("Known issue in zookeeper: [kill]");
  }

  @Test
  void aKnownIssueIsAppendedToTheExplanationAndTheVerdictStays() {
    Judgement told = explained(judgement(BROKEN));
    assertThat(told.verdict()).isEqualTo(Verdict.INVALID);
    assertThat(told.guarantees().getFirst().verdict()).isEqualTo(Verdict.INVALID);
    assertThat(told.guarantees().getFirst().story())
        .containsExactly("A write.", "Known issue in zookeeper: sync asks no quorum.");
  }

  @Test
  void anEmptyExplanationStartsWithTheReason() {
    Guarantee bare =
        Guarantee.invalid("linearizable", "stale", "r0 has no order.", List.of(), List.of());
    assertThat(explained(judgement(bare)).guarantees().getFirst().story())
        .containsExactly("r0 has no order.", "Known issue in zookeeper: sync asks no quorum.");
  }

  @Test
  void validAndUnknownGuaranteesGetNoKnownIssueNote() {
    Judgement judgement =
        judgement(
            Guarantee.valid("durable", "all there.", Map.of()),
            Guarantee.unknown("linearizable", "cut off."),
            Guarantee.invalid("survives", "died", "n1 died.", List.of(), List.of()));
    assertThat(explained(judgement)).isEqualTo(judgement);
  }
}
