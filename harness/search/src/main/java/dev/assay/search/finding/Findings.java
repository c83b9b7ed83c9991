package dev.assay.search.finding;

import dev.assay.batch.CauseGroup;
import dev.assay.batch.ViolationClass;
import dev.assay.checker.judge.Judge;
import dev.assay.report.suite.Status;
import dev.assay.search.trial.Generator;
import dev.assay.search.trial.Job;
import dev.assay.search.trial.Outcome;
import dev.assay.search.trial.Purpose;
import dev.assay.search.trial.Violations;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Collects invalid trials with the same signature into findings, and proposes the trials that
 * replay and shrink them. Journals refer to findings by number, so an old journal must keep its
 * numbers.
 */
public final class Findings implements Generator {
  public static final int MOST = 100;

  private final WaiverCheck waivers;
  private final List<Finding> all = new ArrayList<>();

  /** The numbers of the findings that have a trial running. */
  private final Set<Integer> busy = new HashSet<>();

  private List<CauseGroup<Finding>> groups = List.of();

  public Findings(WaiverCheck waivers) {
    this.waivers = waivers;
  }

  public List<Finding> all() {
    return List.copyOf(all);
  }

  public Finding numbered(int number) {
    return all.get(number - 1);
  }

  public List<CauseGroup<Finding>> groups() {
    return groups;
  }

  /** One finding for each probable cause that is not waived. */
  public List<Finding> leads() {
    return groups.stream().map(CauseGroup::lead).filter(each -> each.waivers().isEmpty()).toList();
  }

  /** The number of probable causes that make the search invalid. */
  public long count() {
    return leads().stream().filter(each -> each.status() == Status.INVALID).count();
  }

  /** The findings that are not waived, those that lead a group first. */
  public List<Finding> byImportance() {
    return Stream.concat(leads().stream(), all.stream())
        .distinct()
        .filter(each -> each.waivers().isEmpty())
        .toList();
  }

  private Stream<Finding> idle() {
    return byImportance().stream().filter(each -> !busy.contains(each.number()));
  }

  /**
   * The replays that are due during the search. An exact run is replayed as it is shrunk. A
   * specific anomaly is not avoided, so its replay can wait.
   */
  public Stream<Job> dueReplays() {
    return idle()
        .filter(each -> each.needsReplay() && (each.ofState() || !each.smallest().isExact()))
        .filter(each -> !each.first().hasSpecificAnomaly())
        .map(Finding::replay);
  }

  /** Each finding is shrunk once during the search, which tells later trials what to avoid. */
  @Override
  public @Nullable Job next(Turn turn) {
    return idle()
        .filter(each -> busy.isEmpty() && each.needsShrinking() && each.shrinkings() == 0)
        .findFirst()
        .map(Finding::shrinking)
        .orElse(null);
  }

  /**
   * The violations that a trial's title should pass over if it has another, so that known bugs hide
   * no new one. A replay or a shrinking passes over all but its own.
   */
  public Predicate<String> passedOver(Job job) {
    if (job.finding() > 0) {
      Outcome own = numbered(job.finding()).first();
      return anomaly ->
          own.hasSpecificAnomaly()
              ? !anomaly.equals(own.anomaly())
              : Judge.isSpecific(ViolationClass.parse(anomaly).guarantee());
    }
    return all.stream()
            .map(Finding::first)
            .filter(Outcome::hasSpecificAnomaly)
            .map(Outcome::anomaly)
            .collect(Collectors.toUnmodifiableSet())
        ::contains;
  }

  /** Whether this violation belongs to a finding that the load of other trials has not caused. */
  public boolean knows(Outcome outcome) {
    return all.stream()
        .anyMatch(each -> (each.isConfirmed() || each.ofState()) && each.explains(outcome));
  }

  @Override
  public void started(Job job) {
    if (job.finding() > 0) {
      busy.add(job.finding());
    }
  }

  public void abandoned(Job job) {
    busy.remove(job.finding());
  }

  @Override
  public void ended(Outcome outcome) {
    int number = outcome.job().finding();
    busy.remove(number);
    boolean repeated = number > 0 && numbered(number).repeatedBy(outcome);
    boolean found = !repeated && outcome.status() == Status.INVALID;
    if (found) {
      add(outcome);
    }
    // The next shrinking replaces the folder of this one, so no other finding can rest on it.
    if (outcome.status() == Status.INVALID && outcome.job().purpose() != Purpose.SHRINK) {
      outcome.further().stream().filter(this::isNew).forEachOrdered(this::add);
    }
    if (found || number > 0) {
      groups = CauseGroup.of(all, Finding::status, Finding::symptom);
    }
  }

  /** On a crash state, a missed deadline counts only as a title, which is checked alone. */
  private boolean isNew(Outcome further) {
    if (further.hasSpecificAnomaly()) {
      return !unnamed(further).isEmpty();
    }
    return !(further.missedDeadline() && further.job().state() != null)
        && all.stream().noneMatch(each -> each.explains(further));
  }

  /** The anomalies of a trial's specific guarantee that are in no finding's title. */
  private Map<String, String> unnamed(Outcome outcome) {
    Violations seen = outcome.allViolations();
    List<Finding> peers =
        all.stream().filter(it -> it.first().allViolations().waived() == seen.waived()).toList();
    return seen.classes().stream()
        .filter(each -> ViolationClass.parse(each).guarantee().equals(outcome.guarantee()))
        .filter(each -> peers.stream().noneMatch(it -> it.names(each)))
        .collect(Collectors.toMap(each -> each, each -> each, (one, _) -> one));
  }

  /** The symptoms of a trial that none of these findings has; empty without findings. */
  private static Map<String, String> novel(Outcome outcome, List<Finding> alike) {
    if (alike.isEmpty() || outcome.allViolations().complete() == null) {
      return Map.of();
    }
    Map<String, String> novel = outcome.allViolations().bySymptom();
    for (Finding each : alike) {
      novel.keySet().removeAll(each.first().allViolations().bySymptom().keySet());
    }
    return novel;
  }

  /** What a trial adds to the findings, apart from its title and its further violations. */
  private Map<String, String> news(Outcome outcome, List<Finding> alike) {
    List<Violations.Further> further = outcome.allViolations().further();
    if (further == null) {
      return novel(outcome, alike);
    }
    if (outcome.hasSpecificAnomaly()) {
      Map<String, String> others = new HashMap<>(unnamed(outcome));
      others.remove(outcome.anomaly());
      further.stream()
          .filter(it -> it.separate() != null)
          .forEach(it -> others.remove(it.anomaly()));
      return others;
    }
    Map<String, String> symptoms = new HashMap<>(novel(outcome, alike));
    symptoms.values().removeIf(each -> Judge.isSpecific(ViolationClass.parse(each).guarantee()));
    return symptoms;
  }

  private void add(Outcome outcome) {
    List<Finding> alike = all.stream().filter(each -> each.explains(outcome)).toList();
    Map<String, String> novel = news(outcome, alike);
    Finding finding =
        alike.stream()
            .min(Comparator.comparingInt(each -> novel(outcome, List.of(each)).size()))
            .orElse(null);
    if ((finding == null || !novel.isEmpty()) && all.size() < MOST) {
      finding = new Finding(all.size() + 1, outcome, novel);
      all.add(finding);
    }
    if (finding != null) {
      finding.foundBy(outcome, waivers, busy.contains(finding.number()));
    }
  }
}
