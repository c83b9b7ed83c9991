package dev.assay.shrink;

import static org.assertj.core.api.Assertions.assertThat;

import dev.assay.batch.Trials;
import dev.assay.checker.history.Actor;
import dev.assay.checker.history.Entry;
import dev.assay.checker.history.EntryType;
import dev.assay.checker.history.Events;
import dev.assay.core.fault.PlannedFault;
import dev.assay.core.plan.Plan;
import dev.assay.core.plan.Stretch;
import dev.assay.core.run.RunSpec;
import dev.assay.core.run.Variety;
import dev.assay.core.spi.NodeGroups;
import dev.assay.engine.FaultSchedule;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;

/** Stretches and schedules, on a system that fails whenever a plan has certain faults. */
class PassesTest {
  private static final RunSpec SPEC = RunSpec.of("reference").withWorkload("set").withSeed(7);
  private static final long MILLI = 1_000_000;

  private final List<ShrinkCandidate> tried = new CopyOnWriteArrayList<>();
  private final List<Entry> history = new ArrayList<>();
  private final List<Entry> evidence = new ArrayList<>();
  private boolean virtual;

  @Test
  void idleTimeAndPaddingGoIfTheViolationNeedsOnlyTheBallast() throws Exception {
    Map<String, Object> cues =
        Map.of(
            "stretch", 1L, "await", List.of("quiet:9"), "until", List.of("ballast:9", "quiet:8"));
    var whole =
        new ShrinkCandidate(
            SPEC.withVariety(Variety.USUAL.withValueBytes(500)),
            List.of(new PlannedFault(0, "kill", 10, 15, cues)));
    ShrinkCandidate small = shrink(whole, it -> it.plan().toString().contains("ballast:9"));
    assertThat(small.spec().variety()).isEqualTo(Variety.USUAL);
    assertThat(small.plan().toString()).contains("ballast:9").doesNotContain("quiet");
  }

  private ShrinkCandidate shrink(List<PlannedFault> plan, Integer... needed) throws Exception {
    return shrink(new ShrinkCandidate(SPEC, plan), it -> it.ids().containsAll(List.of(needed)));
  }

  private ShrinkCandidate shrink(ShrinkCandidate whole, Predicate<ShrinkCandidate> fails)
      throws Exception {
    Oracle oracle =
        new Oracle() {
          @Override
          public Optional<Failure> run(ShrinkAttempt variant) {
            tried.add(variant.candidate());
            return Optional.of(new Failure(variant, history, evidence))
                .filter(it -> fails.test(it.candidate()));
          }

          @Override
          public int attempts(ShrinkAttempt variant, Failure best) {
            return 1;
          }

          @Override
          public boolean isVirtual() {
            return virtual;
          }

          @Override
          public void adopted(Failure best) {}
        };
    var original = new Failure(new ShrinkAttempt(whole), history, evidence);
    Reducer reducer = new Reducer(original, false, oracle, new Trials(1, Trials.UNLIMITED));
    reducer.reduce(Passes.GUESSES, Passes.USUAL);
    assertThat(reducer.isComplete()).isTrue();
    return reducer.candidate();
  }

  /**
   * Stretches of three faults, with ids from ten times their number, and the timed fault 0. The
   * counterexample lies in the {@code suspect} stretch; with 0, there is none.
   */
  private List<PlannedFault> stretches(long count, long suspect) {
    List<PlannedFault> plan = new ArrayList<>();
    for (long stretch = 1; stretch <= count; stretch++) {
      for (long id = 10 * stretch; id < 10 * stretch + 3; id++) {
        Map<String, Object> cues =
            Map.of(
                "stretch",
                stretch,
                "await",
                List.of("writes:" + id),
                "until",
                List.of("time:" + id));
        plan.add(new PlannedFault((int) id, "kill", 10 * id, 15, cues));
        Map<String, Object> step = Map.of("fault", id, "phase", "begin", "stretch", stretch);
        history.add(
            Entry.line(history.size(), EntryType.INVOKE, new Actor.Nemesis(), "kill", step));
      }
      history.add(Entry.line(history.size(), EntryType.OK, new Actor.Client(0), "add", stretch));
      evidence.addAll(stretch == suspect ? List.of(history.getLast()) : List.of());
    }
    Map<String, Object> timed = Map.of("fault", 0L, "phase", "begin");
    history.add(Entry.line(history.size(), EntryType.INVOKE, new Actor.Nemesis(), "pause", timed));
    plan.add(new PlannedFault(0, "pause", 25_000 * MILLI, 1_000 * MILLI, Map.of()));
    return plan;
  }

  private static List<PlannedFault> schedule(String lines) {
    FaultSchedule schedule = FaultSchedule.parse("test", lines.replace("; ", "\n"));
    return Plan.of(schedule.on(SPEC, new NodeGroups("", SPEC.nodeNames(), Map.of())).plan())
        .stored();
  }

  @Test
  void suspectsComeFirstAndKeepTheirRepeatTimeTheirCuesAndAClientPerNode() throws Exception {
    ShrinkCandidate best = shrink(stretches(8, 5), 50, 52);
    assertThat(best.ids()).containsExactly(50, 52);
    assertThat(tried.getFirst().stretches()).containsExactly(5L);
    assertThat(tried)
        .hasSizeLessThan(15)
        .allMatch(each -> each.spec().timeLimitMillis() == Stretch.REPEAT_MILLIS);
    assertThat(best.spec().concurrency()).isEqualTo(3);
    assertThat(best.plan().getFirst().texts("until")).containsExactly("writes:51", "time:50");
    assertThat(best.plan().getLast().texts("until")).containsExactly("time:51", "time:52");
  }

  @Test
  void wrongSuspectsLeadBackToTheWholePlan() throws Exception {
    assertThat(shrink(stretches(8, 4), 21, 70).ids()).containsExactly(21, 70);
  }

  @Test
  void aViolationOfTheTimedFaultsIsShrunkAsUsual() throws Exception {
    ShrinkCandidate best = shrink(stretches(8, 0), 0);
    assertThat(best.ids()).containsExactly(0);
    assertThat(best.spec().timeLimitMillis()).isEqualTo(3_000);
    assertThat(tried).allMatch(each -> each.spec().faultPolicy().swarm().isEmpty());
  }

  @Test
  void aCauseShortlyBeforeTheCounterexampleIsFoundWithoutALongRun() throws Exception {
    virtual = true;
    assertThat(shrink(stretches(50, 40), 381, 400).ids()).containsExactly(381, 400);
    assertThat(tried).allMatch(each -> each.stretches().size() <= 4);
  }

  @Test
  void theLastStretchStaysIfItExposesTheDamage() throws Exception {
    virtual = true;
    List<PlannedFault> plan = stretches(50, 7);
    evidence.add(history.get(history.size() - 2));
    assertThat(shrink(plan, 71, 500).ids()).containsExactly(71, 500);
    assertThat(tried).allMatch(each -> each.stretches().size() <= 3);
  }

  @Test
  void withoutACounterexampleTheSuspectIsWhereANodeFellSilent() throws Exception {
    virtual = true;
    List<PlannedFault> plan = stretches(50, 0);
    history.removeLast();
    history.replaceAll(
        it -> it.value() instanceof Long at ? it.withNode(at == 20 ? "n3" : "n1") : it);
    assertThat(shrink(plan, 201).ids()).containsExactly(201);
    assertThat(tried.getFirst().stretches()).containsExactly(20L);
  }

  @Test
  void aScheduleKeepsItsOptionsAndThePausesOfRemovedFaults() throws Exception {
    List<PlannedFault> plan =
        schedule(
            "watchDisks=true; kill 100 50 roles=n1; pause 400 100 roles=n2; kill 900 50 roles=n3");
    assertThat(shrink(plan, 0, 2).plan()).containsExactly(plan.get(0), plan.get(2));
    assertThat(Plan.of(plan).watchesDisks()).isTrue();
  }

  @Test
  void aFaultDuringTheStartKeepsItsTime() throws Exception {
    List<PlannedFault> plan =
        schedule("duringStart=true; pause 0 10 roles=n2; kill 3000 50 roles=n1");
    assertThat(shrink(plan, 1).plan()).containsExactly(plan.get(1));
  }

  @Test
  void theStepThatCausesAnAwaitedCallGoesOnlyWithTheFaultThatWaits() throws Exception {
    List<PlannedFault> plan =
        schedule(
            "kill 0 20 roles=n1; disk-slow 10 30 roles=n1 at=sync:log withNext=true; pause 50 10"
                + " roles=n2");
    assertThat(shrink(plan, 1).ids()).containsExactly(0, 1);
    assertThat(shrink(plan, 2).ids()).containsExactly(2);
  }

  @Test
  void theStepThatBlocksACallStaysIfANodeHasExited() throws Exception {
    List<PlannedFault> plan = schedule("disk-slow 0 30 roles=n1 at=sync:log; kill 10 10 roles=n1");
    assertThat(shrink(plan, 1).ids()).containsExactly(1);
    history.add(Entry.line(0, EntryType.EVENT, new Actor.Node("n1"), Events.DIED, Map.of()));
    assertThat(shrink(plan, 1).ids()).containsExactly(0, 1);
  }
}
