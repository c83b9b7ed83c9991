package dev.assay.search;

import static org.assertj.core.api.Assertions.assertThat;

import dev.assay.search.finding.Finding;
import dev.assay.search.finding.Findings;
import dev.assay.search.finding.WaiverCheck;
import dev.assay.search.trial.Job;
import dev.assay.search.trial.Outcome;
import dev.assay.search.trial.Purpose;
import dev.assay.search.trial.Trial;
import dev.assay.search.trial.Violations;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class SecondAnomalyTest {
  private static final String STALE = "linearizable: stale-read";
  private static final String MISSING = "linearizable: missing-at-end";
  private static final String EARLY = "watch-range: event-before-start";
  private static final String RACING = "watch-range: event-during-creation";
  private static final String GAP = "watch-gapless: gap";

  private final Findings findings = new Findings(WaiverCheck.NONE);

  private static Outcome trial(String... classes) {
    return Searches.invalid(new Job(Purpose.MIX, Trial.of("register")), classes[0], "")
        .violating(
            classes[0],
            "",
            new Violations("register", List.of(classes), false, false, null, true, null));
  }

  /** A trial that violates one guarantee for each of these classes. */
  private static Outcome withFurther(String... classes) {
    Outcome trial = trial(classes);
    List<Violations.Further> further =
        Stream.of(classes)
            .skip(1)
            .map(each -> new Violations.Further(each, "", "About " + each, List.of()))
            .toList();
    return trial.violating(classes[0], "", trial.allViolations().with(further));
  }

  private List<String> titles(Outcome... trials) {
    List.of(trials).forEach(findings::ended);
    return findings.all().stream().map(Finding::name).toList();
  }

  @Test
  void aLastingLossIsNeitherMergedNorGroupedWithAStaleRead() {
    assertThat(titles(trial("linearizable: lost-write"), trial(STALE), trial(STALE, MISSING)))
        .containsExactly(STALE, STALE + ", and " + MISSING);
    assertThat(titles(trial(MISSING))).hasSize(2);
    assertThat(findings.leads()).hasSize(2);
    assertThat(findings.numbered(2).sameSignature(trial(STALE))).isFalse();
  }

  @Test
  void aSecondAnomalyMakesOneNewFindingThatMustKeepIt() {
    assertThat(titles(trial(EARLY), trial(EARLY, RACING), trial(EARLY, RACING), trial(EARLY)))
        .containsExactly(EARLY, EARLY + ", and " + RACING);
    assertThat(findings.all()).extracting(Finding::hits).containsExactly(2, 2);
    assertThat(findings.numbered(2).sameSignature(trial(EARLY))).isFalse();
  }

  @Test
  void eachBugOfOneTrialBecomesAFindingWithItsOwnText() {
    Outcome three = withFurther(EARLY, GAP, STALE);
    assertThat(titles(three, three)).containsExactly(EARLY, GAP, STALE);
    assertThat(findings.leads()).hasSize(3);
    Finding gap = findings.numbered(2);
    assertThat(gap.smallest().reason()).isEqualTo("About " + GAP);
    assertThat(findings.passedOver(gap.replay())).accepts(EARLY, STALE).rejects(GAP);
  }

  @Test
  void knownBugsThatMeetInOneTrialMakeNoFindingUnlessOneHasANewAnomaly() {
    assertThat(titles(withFurther(EARLY), withFurther(GAP), withFurther(STALE))).hasSize(3);
    assertThat(titles(withFurther(GAP, EARLY), withFurther(STALE, GAP))).hasSize(3);
    var early = new Violations.Further(EARLY, "", "Early.", List.of());
    Outcome more = trial(GAP, EARLY, RACING);
    more = more.violating(GAP, "", more.allViolations().with(List.of(early)));
    assertThat(titles(more, more)).containsExactly(EARLY, GAP, STALE, EARLY + ", and " + RACING);
  }

  @Test
  void aReplayThatRepeatsItsFindingMayShowAnotherBugButAShrunkRunAddsNone() {
    findings.ended(withFurther(EARLY));
    Finding early = findings.numbered(1);
    assertThat(titles(withFurther(EARLY, GAP).with(early.shrinking(), null))).hasSize(1);
    assertThat(titles(withFurther(EARLY, GAP).with(early.replay(), null)))
        .containsExactly(EARLY, GAP);
    assertThat(findings.count()).isEqualTo(2);
  }

  @Test
  void aSecondAnomalyIsNamedEvenInTheFirstTrialOfItsGuarantee() {
    Outcome both = trial(EARLY, RACING);
    assertThat(titles(both.violating(EARLY, "", both.allViolations().with(List.of()))))
        .containsExactly(EARLY + ", and " + RACING);
    assertThat(findings.numbered(1).sameSignature(trial(EARLY))).isFalse();
  }

  @Test
  void theTrialsOfAnOlderJournalKeepTheirFindings() {
    var older = new Violations("register", List.of(STALE, "recovers: no-recovery"), false, false);
    assertThat(titles(trial(STALE), trial(STALE).violating(STALE, "", older))).hasSize(1);
    assertThat(titles(trial(EARLY, RACING, GAP), trial(EARLY))).containsExactly(STALE, EARLY);
  }

  @Test
  void eachFailedAssertionOfOneTrialIsAFinding() {
    String[] failed = {"assertions: a", "assertions: b", "assertions: c"};
    assertThat(titles(withFurther(failed), withFurther(failed))).containsExactly(failed);
  }

  @Test
  void theFailedAssertionsOfAnOlderJournalStayOneFinding() {
    Outcome both = trial("assertions: a", "assertions: b");
    var second = new Violations.Further("assertions: b", "", "B.", List.of(), null);
    assertThat(
            titles(both.violating("assertions: a", "", both.allViolations().with(List.of(second)))))
        .containsExactly("assertions: a, and assertions: b");
  }
}
