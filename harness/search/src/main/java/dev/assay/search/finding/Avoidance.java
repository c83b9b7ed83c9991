package dev.assay.search.finding;

import dev.assay.batch.CommonCause;
import dev.assay.history.fault.ActionNames;
import dev.assay.history.fault.FaultKind;
import dev.assay.report.suite.Status;
import dev.assay.search.trial.CrashSite;
import dev.assay.search.trial.FaultFamilies;
import dev.assay.search.trial.Job;
import dev.assay.search.trial.Omission;
import dev.assay.search.trial.Outcome;
import dev.assay.search.trial.Purpose;
import dev.assay.search.trial.Target;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.random.RandomGenerator;

/**
 * Keeps known findings from hiding others: a violation ends its trial, or masks later ones. Most of
 * the search's time therefore goes to trials that lack something that each finding needs. The rest
 * is unrestricted, because another bug may need the same faults.
 */
public final class Avoidance {
  /** Trials that avoid all findings get this many times the time of the others. */
  private static final int RATIO = 3;

  /** A finding is frequent if at least one in this many trials with its faults shows it. */
  private static final int FREQUENT = 4;

  private final Target target;
  private final Findings findings;

  /** The number of finished trials with each combination of fault families. */
  private final Map<Set<String>, Integer> trials = new HashMap<>();

  private long avoidingMillis;
  private long provokingMillis;

  /**
   * What a group of findings needs: one of {@code sites} if there are any, or else all of {@code
   * faults}, or without those one of {@code workloads}.
   */
  private record Trigger(Set<CrashSite> sites, Set<String> faults, Set<String> workloads) {
    boolean isIn(Job job) {
      if (!sites.isEmpty()) {
        return CrashSite.of(job).filter(site -> site.isAmong(sites)).isPresent();
      }
      return faults.isEmpty()
          ? workloads.contains(job.trial().workload())
          : FaultFamilies.withImplied(FaultFamilies.of(job)).containsAll(faults);
    }
  }

  public Avoidance(Target target, Findings findings) {
    this.target = target;
    this.findings = findings;
  }

  /** Learning, replays and shrinking cannot choose their faults. */
  private static boolean isChosen(Job job) {
    return job.finding() == 0 && job.purpose() != Purpose.LEARN;
  }

  public void ended(Outcome outcome) {
    Job job = outcome.job();
    if (!isChosen(job)) {
      return;
    }
    trials.merge(FaultFamilies.withImplied(FaultFamilies.of(job)), 1, Integer::sum);
    List<Trigger> triggers = triggers();
    if (provokes(job, triggers)) {
      provokingMillis += outcome.costMillis(target);
    } else if (!triggers.isEmpty()) {
      avoidingMillis += outcome.costMillis(target);
    }
  }

  private static boolean provokes(Job job, List<Trigger> triggers) {
    return isChosen(job) && triggers.stream().anyMatch(each -> each.isIn(job));
  }

  /** What the next trial omits. Draws nothing from {@code random} while there is no finding. */
  public Omission next(List<Job> running, RandomGenerator random) {
    List<Trigger> triggers = triggers();
    if (RATIO * provokingMillis < avoidingMillis
        && running.stream().noneMatch(job -> provokes(job, triggers))) {
      return Omission.NONE;
    }
    Set<String> faults = new TreeSet<>();
    Set<CrashSite> sites = new HashSet<>();
    Set<String> workloads = new TreeSet<>();
    for (Trigger each : triggers) {
      if (!each.sites().isEmpty()) {
        sites.addAll(each.sites());
      } else if (each.faults().isEmpty()) {
        workloads.addAll(each.workloads());
      } else if (Collections.disjoint(faults, each.faults())) {
        // A fault that other findings also need is more likely their cause.
        List<String> choices = new ArrayList<>(choices(each.faults(), faults));
        Collections.shuffle(choices, random);
        choices.stream()
            .max(Comparator.comparingLong(fault -> needing(fault, triggers)))
            .ifPresent(faults::add);
      }
    }
    return new Omission(
        faults, sites, workloads.containsAll(target.workloads()) ? Set.of() : workloads);
  }

  private static long needing(String fault, List<Trigger> triggers) {
    return triggers.stream().filter(each -> each.faults().contains(fault)).count();
  }

  /**
   * A destructive fault is the likeliest cause, and protocol bugs can be found without it. Fewer
   * other bugs need one action than a kill or a cut.
   */
  private List<String> choices(Set<String> needed, Set<String> omitted) {
    List<String> possible = needed.stream().filter(each -> leavesFaults(omitted, each)).toList();
    return dispensable(possible).isEmpty() ? possible : dispensable(possible);
  }

  private static List<String> dispensable(List<String> faults) {
    List<String> destructive = CommonCause.DESTRUCTIVE.stream().filter(faults::contains).toList();
    return destructive.isEmpty() ? ActionNames.among(faults) : destructive.subList(0, 1);
  }

  /**
   * Fewer other bugs need one special workload than a kill or a cut. So a finding is attributed to
   * such a workload until another one shows it too. A main workload shows most findings first.
   */
  private boolean needsOneWorkload(Set<String> seenIn, Set<String> faults) {
    return seenIn.size() == 1
        && target.workloads().containsAll(seenIn)
        && Collections.disjoint(seenIn, target.mainWorkloads())
        && dispensable(List.copyOf(faults)).isEmpty();
  }

  private boolean leavesFaults(Set<String> omitted, String another) {
    Set<String> all = new TreeSet<>(omitted);
    all.add(another);
    return new Omission(all, Set.of(), Set.of())
        .from(target).kinds().stream().anyMatch(kind -> !kind.equals(FaultKind.DISK_SLOW.word()));
  }

  /** Those with the fewest faults come first, since omitting these may avoid the others too. */
  private List<Trigger> triggers() {
    return findings.groups().stream()
        .filter(group -> group.members().stream().anyMatch(each -> each.status() != Status.UNKNOWN))
        // These end no trial, and each trial omits some of the features that they need.
        .filter(group -> !group.lead().first().hasSpecificAnomaly())
        .map(group -> trigger(group.members()))
        .sorted(Comparator.comparingInt(each -> each.faults().size()))
        .toList();
  }

  /** A finding at a crash point is avoided only there, unless it is frequent and has spread. */
  private Trigger trigger(List<Finding> group) {
    Set<String> faults = new TreeSet<>(group.getFirst().neededFaults());
    Set<CrashSite> sites = new HashSet<>();
    List<String> workloads = new ArrayList<>();
    Set<String> seenIn = new HashSet<>();
    int hits = 0;
    boolean unaimed = false;
    for (Finding each : group) {
      faults.retainAll(each.neededFaults());
      sites.addAll(each.sites());
      seenIn.addAll(each.workloads());
      hits += each.hits() - each.reproduced();
      unaimed |= each.wasSeenUnaimed();
      if (each.symptom().faults().isEmpty()) {
        workloads.add(each.smallest().job().trial().workload());
      }
    }
    if (sites.isEmpty() && needsOneWorkload(seenIn, faults)) {
      return new Trigger(Set.of(), Set.of(), seenIn);
    }
    boolean spread =
        (unaimed || sites.size() > 1)
            && FREQUENT * hits >= trialsWith(faults)
            && !choices(faults, Set.of()).isEmpty();
    return new Trigger(spread ? Set.of() : sites, faults, Set.copyOf(workloads));
  }

  private int trialsWith(Set<String> faults) {
    return trials.entrySet().stream()
        .filter(each -> each.getKey().containsAll(faults))
        .mapToInt(Map.Entry::getValue)
        .sum();
  }
}
