package dev.assay.suite;

import static org.assertj.core.api.Assertions.assertThat;

import dev.assay.core.fault.ActionKind;
import dev.assay.core.run.FaultPolicy;
import dev.assay.core.run.RunSpec;
import dev.assay.nemesis.FaultFit;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

final class SuiteCaseTest {
  private static final List<String> WORKLOADS = List.of("set", "lock", "register");

  private static SuiteRequest request(long seed, int seeds, String... faults) {
    Set<ActionKind> actions =
        Set.of(ActionKind.CUT, ActionKind.KILL, ActionKind.PAUSE, ActionKind.DATAGRAMS);
    return new SuiteRequest(
        Profile.QUICK,
        Requests.base("process", 8_000).withSeed(seed),
        List.of(Requests.tested("reference", actions)),
        WORKLOADS,
        List.of(faults),
        seeds,
        new FaultFit(FaultPolicy.DEFAULT, false));
  }

  private static List<SuiteCase> cases(SuiteRequest request) {
    return SuiteCase.inOrder(request, SuiteCase.of(request, SuitePlan.of(request)));
  }

  private static List<String> names(SuiteRequest request) {
    return cases(request).stream().map(SuiteCase::name).toList();
  }

  @Test
  void namesAreUniqueAndDoNotDependOnTheSeed() {
    assertThat(names(request(1, 2)))
        .doesNotHaveDuplicates()
        .contains("register on reference, mixed", "register on reference, mixed #2")
        .containsExactlyInAnyOrderElementsOf(names(request(2, 2)));
  }

  @Test
  void theSeedOrdersAnOpenPlanBehindItsRunWithStretches() {
    assertThat(names(request(1, 1)))
        .startsWith("register on reference, mixed")
        .isEqualTo(names(request(1, 1)))
        .isNotEqualTo(names(request(2, 1)));
  }

  @Test
  void eachWorkloadRunsOnceBeforeAnyRunsTwice() {
    assertThat(cases(request(1, 1)).subList(0, 3))
        .extracting(SuiteCase::subject)
        .containsExactlyInAnyOrder(
            "set on reference", "lock on reference", "register on reference");
  }

  @Test
  void theRequiredSituationsLeadAndFurtherOnesFollowOnceEachWorkloadHasRun() {
    SuiteRequest request = request(1, 1);
    List<SuiteCase> all = new ArrayList<>(cases(request));
    all.addAll(new SuiteSituations(request).planned());
    List<SuiteCase> order = SuiteCase.inOrder(request, all);
    assertThat(order.subList(0, 3)).allMatch(SuiteCase::isRequired);
    assertThat(order.get(3).name()).isEqualTo("register on reference, mixed");
    assertThat(order.subList(4, 6)).allMatch(it -> it.name().endsWith("further situations"));
    assertThat(order.get(7).name()).isEqualTo("failovers on reference");
  }

  @Test
  void severalSystemsGetTheSameRunsAndBeginWithTheirFailovers() {
    SuiteRequest one = request(1, 1);
    SuiteRequest.Tested first = one.systems().getFirst();
    var twin =
        new SuiteRequest.Tested(
            "twin", first.means(), first.unserved(), first.traits(), Map.of(), null);
    var request =
        new SuiteRequest(
            one.profile(),
            one.base(),
            List.of(first, twin),
            one.workloads(),
            List.of(),
            1,
            one.fit());
    List<SuiteCase> all = new ArrayList<>(cases(request));
    all.addAll(new SuiteSituations(request).planned());
    Map<String, List<List<Object>>> runs = new TreeMap<>();
    for (SuiteCase each : all) {
      RunSpec spec = each.run().spec();
      runs.computeIfAbsent(spec.system(), _ -> new ArrayList<>())
          .add(Arrays.asList(spec.workload(), spec.faults(), spec.seed(), each.run().plan()));
    }
    assertThat(runs.get("twin"))
        .isNotEmpty()
        .hasSameElementsAs(runs.getOrDefault("reference", List.of()));
    assertThat(SuiteCase.inOrder(request, all).subList(6, 8))
        .allMatch(it -> it.name().startsWith("failovers on"));
  }

  @Test
  void noRunReplacesAnotherIfTheUserHasChosenTheFaultsOrTheNumberOfSeeds() {
    assertThat(cases(request(1, 1, "kill", "pause")))
        .extracting(SuiteCase::subject)
        .doesNotHaveDuplicates();
    assertThat(cases(request(1, 2))).extracting(SuiteCase::subject).doesNotHaveDuplicates();
  }

  @Test
  void aBuiltInServerGetsNoFaultsOfDatagramsUnlessTheyAreNamed() {
    assertThat(names(request(1, 1))).noneMatch(name -> name.contains("datagrams"));
    assertThat(request(1, 1).notAvailable())
        .contains("left out on reference: datagrams: the server sends none");
    assertThat(names(request(1, 1, "datagrams"))).contains("set on reference, datagrams");
  }
}
