package dev.assay.tools.published;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.assay.checker.Limits;
import dev.assay.checker.history.Actor;
import dev.assay.checker.history.Entry;
import dev.assay.checker.history.EntryType;
import dev.assay.checker.history.Events;
import dev.assay.checker.judge.Judgement;
import dev.assay.checker.judge.WorkloadCheckers;
import dev.assay.checker.run.FaultTally;
import dev.assay.checker.run.RecoveryChecker;
import dev.assay.checker.verdict.Guarantee;
import dev.assay.checker.verdict.Verdict;
import dev.assay.engine.ScriptedRun;
import dev.assay.engine.UsageException;
import dev.assay.history.fault.ActionNames;
import dev.assay.nemesis.FaultKinds;
import dev.assay.tools.published.Reproduction.Outcome;
import dev.assay.tools.published.Reproduction.Run;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The catalogue, and what counts as showing a bug. */
final class PublishedBugsTest {
  private static final String LOST = "Element 1, which was acknowledged, is missing from the read";
  private static final String GAP = "Got zxid 0x100000070 expected 0x100000020";
  private static final String TRUNCATES = "Truncating log to get in sync with the leader 0x1";

  private static PublishedBug bug(String name) {
    return PublishedBug.named(List.of(name)).getFirst();
  }

  @Test
  void everyScriptedScheduleIsStepwiseWithoutSimultaneousSteps() throws IOException {
    String page = Files.readString(Path.of("../docs/explanation/published.md"));
    for (PublishedBug bug : PublishedBug.ALL) {
      assertThat(page)
          .containsPattern("%s .* %s .* %s ".formatted(bug.name(), bug.affected(), bug.fixed()));
      if (bug.isOfLibrary()) {
        assertThat(Path.of("../examples/recipes", bug.field("library"), "assay.yaml")).exists();
        continue;
      }
      ScriptedRun run = bug.on(bug.affected(), 1, Path::of);
      assertThat(
              run.plan().stream()
                  .flatMap(
                      fault -> Stream.of(fault.atNanos(), fault.atNanos() + fault.durationNanos())))
          .as(bug.name())
          .doesNotHaveDuplicates();
      assertThat(FaultKinds.known()).containsAll(ActionNames.without(run.spec().faults()));
      assertThat(WorkloadCheckers.of(run.spec().workload())).isPresent();
      assertThat(run.spec().settings())
          .containsEntry(
              bug.isOfEtcd() ? "program" : "jars",
              bug.isOfEtcd() ? "etcd-" + bug.affected() + "/etcd" : bug.affected());
    }
  }

  @Test
  void aBugIsNamedByItsKeyOrItsNumber() {
    assertThat(PublishedBug.named(List.of("2845", "zookeeper-2845"))).hasSize(1);
    assertThatThrownBy(() -> bug("28")).isInstanceOf(UsageException.class);
  }

  private static Outcome outcome(String bug, Guarantee judged, int proven, String output) {
    Judgement judgement =
        new Judgement(
            judged.verdict(),
            judged.reason(),
            List.of(judged),
            List.of(),
            List.of(),
            List.of(new FaultTally("kill", proven, proven, proven, proven)),
            List.of(),
            Optional.empty(),
            List.of());
    return Reproducer.outcome(bug(bug), bug(bug).fixed(), judgement, List.of("", output));
  }

  private static Guarantee broken(String name, String reason) {
    return Guarantee.invalid(name, "any", reason, List.of(), List.of());
  }

  @Test
  void aViolationCountsOnlyWithAllOfTheSignature() {
    assertThat(outcome("4925", broken("durable", LOST), 4, GAP)).isEqualTo(Outcome.SHOWN);
    assertThat(outcome("4925", broken("recovers", LOST), 4, GAP)).isEqualTo(Outcome.OTHER);
    assertThat(outcome("4925", broken("durable", "twice"), 4, GAP)).isEqualTo(Outcome.OTHER);
    assertThat(outcome("4925", broken("durable", LOST), 4, "Got zxid 0x200000001 expected 0x1"))
        .isEqualTo(Outcome.OTHER);
    Guarantee diverged = broken("replicas-agree", "Two servers disagree on");
    assertThat(outcome("2845", diverged, 2, "")).isEqualTo(Outcome.SHOWN);
    assertThat(outcome("2845", diverged, 2, TRUNCATES)).isEqualTo(Outcome.OTHER);
  }

  @Test
  void aNodeThatCannotStartIsRecognisedInTheRecoveryCheckersOwnSentence() {
    List<Entry> history =
        List.of(
            Entry.line(0, EntryType.EVENT, new Actor.Node("n1"), Events.DIED, Map.of()),
            Entry.line(1, EntryType.EVENT, new Actor.Nemesis(), Events.HEALED, Map.of()),
            Entry.line(2, EntryType.EVENT, new Actor.Nemesis(), Events.END, Map.of()));
    Guarantee down = new RecoveryChecker().check(history, Limits.DEFAULT).getFirst();
    String printed =
        "Unable to load database on disk\nNo snapshot found, but there are log entries";
    assertThat(outcome("3056", down, 1, printed)).isEqualTo(Outcome.SHOWN);
  }

  @Test
  void aValidRunCountsOnlyIfTheScheduleHadItsIntendedEffect() {
    Guarantee kept = Guarantee.valid("durable", "", Map.of());
    assertThat(outcome("4925", kept, 4, GAP)).isEqualTo(Outcome.VALID);
    assertThat(outcome("4925", kept, 3, GAP)).isEqualTo(Outcome.UNKNOWN);
    assertThat(outcome("2845", kept, 2, TRUNCATES)).isEqualTo(Outcome.VALID);
    assertThat(outcome("2845", kept, 2, "")).isEqualTo(Outcome.UNKNOWN);
    assertThat(outcome("4925", Guarantee.unknown("durable", ""), 4, "")).isEqualTo(Outcome.UNKNOWN);
  }

  /** Each run takes a minute, and a release has three. */
  private static Reproduction tried(Outcome... outcomes) throws Exception {
    Queue<Outcome> left = new ArrayDeque<>(List.of(outcomes));
    Reproduction result =
        Reproduction.of(
            bug("4925"), Duration.ofMinutes(3), (_, _) -> new Run(left.remove(), "", "", 60_000));
    assertThat(left).isEmpty();
    return result;
  }

  @Test
  void theFixedReleaseGetsTheNumberOfAttemptsThatTheBugNeeded() throws Exception {
    Reproduction result = tried(Outcome.VALID, Outcome.SHOWN, Outcome.VALID, Outcome.VALID);
    assertThat(result.verdict()).isEqualTo(Verdict.VALID);
    assertThat(PublishedTable.text(List.of(result)))
        .containsSubsequence("3.9.3", "1 of 2 runs, 120 s", "3.9.4", "2 of 2 runs, 120 s");
    assertThat(PublishedTable.json(result)).containsEntry("reproduced", true);
  }

  @Test
  void aViolationOnTheFixedReleaseIsReported() throws Exception {
    assertThat(tried(Outcome.SHOWN, Outcome.SHOWN).verdict()).isEqualTo(Verdict.INVALID);
    assertThat(tried(Outcome.SHOWN, Outcome.UNKNOWN, Outcome.OTHER).verdict())
        .isEqualTo(Verdict.INVALID);
  }

  @Test
  void aBugUndecidedWithinTheBudgetIsUnknown() throws Exception {
    Reproduction missed = tried(Outcome.VALID, Outcome.OTHER, Outcome.VALID);
    assertThat(missed.verdict()).isEqualTo(Verdict.UNKNOWN);
    assertThat(PublishedTable.text(List.of(missed))).contains("0 of 3 runs", "not run");
    assertThat(tried(Outcome.SHOWN, Outcome.UNKNOWN, Outcome.UNKNOWN, Outcome.UNKNOWN).verdict())
        .isEqualTo(Verdict.UNKNOWN);
  }
}
