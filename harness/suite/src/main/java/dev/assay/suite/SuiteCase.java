package dev.assay.suite;

import dev.assay.batch.PlannedRun;
import dev.assay.core.run.RunSpec;
import dev.assay.core.run.Seed;
import dev.assay.nemesis.EssentialFaults;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * A planned run as a test case of its suite.
 *
 * @param name unique in the suite, and the same with every seed, so that a CI system can keep the
 *     test's history
 * @param subject its workload and system, or its name if the user has asked for this very run. The
 *     run may be left out for lack of time if another one has tested the same subject
 * @param failedBefore whether the run was invalid in an earlier suite
 * @param essential its {@link EssentialFaults}, which some run on its system must prove
 */
public record SuiteCase(
    PlannedRun run, String name, String subject, boolean failedBefore, List<String> essential) {
  /** A case without essential faults. */
  SuiteCase(PlannedRun run, String name, String subject, boolean failedBefore) {
    this(run, name, subject, failedBefore, List.of());
  }

  /** Names the runs of a plan, and puts them into the order in which they should start. */
  static List<SuiteCase> of(SuiteRequest request, List<PlannedRun> plan) {
    Map<String, Integer> uses = new HashMap<>();
    List<SuiteCase> cases = new ArrayList<>();
    for (PlannedRun run : plan) {
      int use = uses.merge(cell(run), 1, Integer::sum);
      String name = cell(run) + (use == 1 ? "" : " #" + use);
      RunSpec spec = run.spec();
      String subject = request.isOpen() ? spec.workload() + " on " + spec.system() : name;
      cases.add(new SuiteCase(run, name, subject, false, request.essential(spec)));
    }
    return request.isOpen() ? neededFirst(broadFirst(cases, request.base().seed())) : cases;
  }

  /** A run of an earlier suite. Its seed identifies it for as long as it is repeated. */
  static SuiteCase remembered(PlannedRun run) {
    String name = cell(run) + ", failed with seed " + run.spec().seed();
    return new SuiteCase(run, name, name, true);
  }

  /** The same case, which must now run because it has failed with this very seed. */
  SuiteCase failed() {
    return new SuiteCase(run, name, name, true, essential);
  }

  private static String cell(PlannedRun run) {
    String faults = run.faultWords().isEmpty() ? "no faults" : String.join(", ", run.faultWords());
    return run.spec().workload() + " on " + run.spec().system() + ", " + faults;
  }

  /**
   * Moves as few cases to the front as cover all subjects and essential faults. A leading run with
   * stretches stays there, because it is the longest and might not fit later.
   */
  static List<SuiteCase> neededFirst(List<SuiteCase> cases) {
    List<SuiteCase> rest = new ArrayList<>(cases);
    List<SuiteCase> order = new ArrayList<>();
    Set<String> covered = new HashSet<>();
    while (!rest.isEmpty()) {
      boolean leads = order.isEmpty() && rest.getFirst().hasStretches();
      SuiteCase next =
          leads
              ? rest.getFirst()
              : Collections.max(rest, Comparator.comparingLong(it -> it.gain(covered)));
      if (next.gain(covered) == 0) {
        break;
      }
      rest.remove(next);
      order.add(next);
      next.needs().forEach(covered::add);
    }
    order.addAll(rest);
    return order;
  }

  private Stream<String> needs() {
    return Stream.concat(
        Stream.of(subject), essential.stream().map(it -> it + " in " + run.spec().system()));
  }

  private long gain(Set<String> covered) {
    return needs().filter(it -> !covered.contains(it)).count();
  }

  private boolean hasStretches() {
    return !run.spec().faultPolicy().swarm().isEmpty();
  }

  /**
   * Every subject runs once before any runs twice, and the runs with stretches lead. The seed
   * decides the rest, so that a short budget does not leave out the same runs in every build.
   */
  private static List<SuiteCase> broadFirst(List<SuiteCase> cases, long seed) {
    List<SuiteCase> order = new ArrayList<>(cases);
    Collections.shuffle(order, new Seed(seed).fork("order").random());
    order.sort(Comparator.comparing(each -> !each.hasStretches()));
    Map<String, Integer> uses = new HashMap<>();
    Map<SuiteCase, Integer> rounds = new HashMap<>();
    order.forEach(each -> rounds.put(each, uses.merge(each.subject, 1, Integer::sum)));
    order.sort(Comparator.comparing(each -> rounds.getOrDefault(each, 0)));
    return order;
  }
}
