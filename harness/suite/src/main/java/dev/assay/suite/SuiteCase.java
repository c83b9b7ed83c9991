package dev.assay.suite;

import dev.assay.batch.PlannedRun;
import dev.assay.core.run.RunSpec;
import dev.assay.core.run.Seed;
import dev.assay.engine.ScriptedRun;
import dev.assay.engine.cover.CoverRun;
import dev.assay.engine.define.TestSetup;
import dev.assay.engine.system.Descriptions;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A planned run as a test case of its suite.
 *
 * @param name unique in the suite, and the same with every seed, so that a CI system can keep the
 *     test's history
 * @param subject its workload and system, or its name if the user has asked for this very run. The
 *     run may be left out for lack of time if another one has tested the same subject
 * @param failedBefore whether the run was invalid in an earlier suite
 * @param cover null unless it is aimed at situations
 */
public record SuiteCase(
    PlannedRun run, String name, String subject, boolean failedBefore, @Nullable CoverRun cover) {
  /** A case with random faults. */
  SuiteCase(PlannedRun run, String name, String subject, boolean failedBefore) {
    this(run, name, subject, failedBefore, null);
  }

  /** Names the runs of a plan. */
  static List<SuiteCase> of(SuiteRequest request, List<PlannedRun> plan) {
    Map<String, Integer> uses = new HashMap<>();
    List<SuiteCase> cases = new ArrayList<>();
    for (PlannedRun run : plan) {
      int use = uses.merge(cell(run), 1, Integer::sum);
      String name = cell(run) + (use == 1 ? "" : " #" + use);
      cases.add(new SuiteCase(run, name, subject(request, run, name), false));
    }
    return cases;
  }

  static SuiteCase aimed(SuiteRequest request, CoverRun cover, long seed, String name) {
    RunSpec spec = TestSetup.withProbes(cover.spec(seed), request.hosting());
    ScriptedRun script = cover.on(spec, Descriptions.nodeGroups(spec));
    var run = new PlannedRun(script.spec(), script.faultWords(), script.plan());
    return new SuiteCase(run, name, subject(request, run, name), false, cover);
  }

  private static String subject(SuiteRequest request, PlannedRun run, String name) {
    return request.isOpen() ? run.spec().workload() + " on " + run.spec().system() : name;
  }

  /** A run of an earlier suite. Its seed identifies it for as long as it is repeated. */
  static SuiteCase remembered(PlannedRun run) {
    String name = cell(run) + ", failed with seed " + run.spec().seed();
    return new SuiteCase(run, name, name, true);
  }

  /** The same case, which must now run because it has failed with this very seed. */
  SuiteCase failed() {
    return new SuiteCase(run, name, name, true, cover);
  }

  private static String cell(PlannedRun run) {
    String faults = run.faultWords().isEmpty() ? "no faults" : String.join(", ", run.faultWords());
    return run.spec().workload() + " on " + run.spec().system() + ", " + faults;
  }

  boolean isRequired() {
    return cover != null && cover.isRequired();
  }

  /** The estimate of a {@link SuiteSizing}, and that of the waits for consequences. */
  long expectedMillis(SuiteSizing sizing) {
    long usual = sizing.expectedMillis(run.spec());
    return usual == 0 || cover == null ? usual : usual + cover.waitMillis();
  }

  /** Only that run repeats its situations. */
  private boolean isOfFailovers() {
    return cover != null && Set.copyOf(cover.rows()).size() < cover.rows().size();
  }

  private boolean hasStretches() {
    return !run.spec().faultPolicy().swarm().isEmpty();
  }

  /**
   * The order in which cases start. The required situations lead, and the runs with stretches
   * follow, because they are long and might not fit later. In an open plan, every subject then runs
   * once before any runs twice. A subject's first run has random faults, because such a run is the
   * shortest, and its second one further situations. The seed decides the rest, so that a short
   * budget does not leave out the same runs in every build.
   */
  static List<SuiteCase> inOrder(SuiteRequest request, List<SuiteCase> cases) {
    List<SuiteCase> order = new ArrayList<>(cases);
    if (!request.isOpen()) {
      order.sort(Comparator.comparing(each -> !each.isRequired()));
      return order;
    }
    Collections.shuffle(order, new Seed(request.base().seed()).fork("order").random());
    order.sort(Comparator.comparingInt(SuiteCase::rank));
    SuiteCase leading = order.stream().filter(SuiteCase::hasStretches).findFirst().orElse(null);
    Set<String> subjects = new HashSet<>();
    Map<SuiteCase, Integer> rounds = new HashMap<>();
    for (SuiteCase each : order) {
      boolean first = subjects.add(each.subject) || each.isRequired() || each.equals(leading);
      rounds.put(each, first ? 0 : each.cover != null ? 1 : 2);
    }
    order.sort(Comparator.comparing(each -> rounds.getOrDefault(each, 0)));
    if (request.systems().size() > 1) {
      // Without these, the systems could not be compared.
      order.sort(Comparator.comparing(each -> !each.isRequired() && !each.isOfFailovers()));
    }
    return order;
  }

  private int rank() {
    return isRequired() ? 0 : hasStretches() ? 1 : cover == null ? 2 : isOfFailovers() ? 4 : 3;
  }
}
