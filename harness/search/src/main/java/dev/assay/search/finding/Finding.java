package dev.assay.search.finding;

import dev.assay.batch.ViolationClass;
import dev.assay.batch.Waivers.Waiver;
import dev.assay.checker.history.ExitReport;
import dev.assay.checker.verdict.AnomalyNames;
import dev.assay.report.suite.Status;
import dev.assay.report.suite.Symptom;
import dev.assay.report.text.Wording;
import dev.assay.search.trial.CrashSite;
import dev.assay.search.trial.FaultFamilies;
import dev.assay.search.trial.Job;
import dev.assay.search.trial.NodeLog;
import dev.assay.search.trial.Outcome;
import dev.assay.search.trial.Purpose;
import dev.assay.search.trial.StateCut;
import dev.assay.search.trial.Trial;
import dev.assay.search.trial.Violations;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** One violation, with the smallest trial that reproduces it. */
public final class Finding {
  static final int MOST_REPLAYS = 3;

  /** On real time, a crash state's violation depends on timing, and the replays show how much. */
  private static final int STATE_REPLAYS = 5;

  private final int number;
  private final Outcome first;
  private volatile Outcome smallest;
  private int hits;
  private int replays;
  private int reproduced;
  private int shrinkings;
  private boolean minimal;

  /** The search's time when a further run first showed it. */
  private long confirmedMillis;

  /** Where the trials that found it aimed their faults, and whether any aimed nowhere. */
  private final Set<CrashSite> sites = new HashSet<>();

  private boolean seenUnaimed;
  private final Set<String> workloads = new HashSet<>();
  private List<Waiver> waivers = List.of();
  private final Set<Violations> violations = new LinkedHashSet<>();
  private final Set<String> commonFaults;
  private @Nullable Symptom symptom;

  /**
   * The symptoms besides its first that no earlier finding has reported, with their classes. Its
   * replays and shrunk runs must keep them.
   */
  private final Map<String, String> novel;

  Finding(int number, Outcome first, Map<String, String> novel) {
    this.number = number;
    this.novel = novel;
    this.first = first;
    this.smallest = first.reduced();
    this.commonFaults = FaultFamilies.withImplied(FaultFamilies.of(first.job()));
  }

  public int number() {
    return number;
  }

  public Outcome first() {
    return first;
  }

  /** The title of the trial that found it, without the faults that never began. */
  public String foundByTitle() {
    Job job = first.job();
    return job.with(first.reduced().job().trial().with(job.trial().shape())).title();
  }

  public Outcome smallest() {
    return smallest;
  }

  /** The number of runs that showed it, and of those the replays and shrunk runs. */
  public int hits() {
    return hits;
  }

  int reproduced() {
    return reproduced;
  }

  int shrinkings() {
    return shrinkings;
  }

  public long confirmedMillis() {
    return confirmedMillis;
  }

  public Set<CrashSite> sites() {
    return sites;
  }

  boolean wasSeenUnaimed() {
    return seenUnaimed;
  }

  /** The workloads of the trials that found it. */
  Set<String> workloads() {
    return workloads;
  }

  /** Empty unless all violations of the trials that found it are waived. */
  public List<Waiver> waivers() {
    return waivers;
  }

  /** Records a trial of the search that has shown it. */
  public void foundBy(Outcome outcome, WaiverCheck check, boolean busy) {
    hits++;
    workloads.add(outcome.job().trial().workload());
    CrashSite.of(outcome.job()).ifPresentOrElse(sites::add, () -> seenUnaimed = true);
    commonFaults.retainAll(FaultFamilies.withImplied(FaultFamilies.of(outcome.job())));
    violations.add(outcome.allViolations());
    waivers = check.covering(violations);
    if (!isConfirmed() && !busy && !ofState() && outcome.job().state() == null) {
      // This trial may reproduce more reliably than the one whose replays failed.
      smallest = outcome.reduced();
      symptom = null;
      replays = Math.min(replays, MOST_REPLAYS - 1);
    }
  }

  /** Records a replay or a shrinking, and returns whether it had this violation. */
  boolean repeatedBy(Outcome outcome) {
    symptom = null;
    boolean replay = outcome.job().purpose() == Purpose.REPLAY;
    replays += replay ? 1 : 0;
    shrinkings += replay ? 0 : 1;
    if (!sameSignature(outcome)) {
      return false;
    }
    hits++;
    confirmedMillis = reproduced++ == 0 ? outcome.endMillis() : confirmedMillis;
    Outcome.Shrunk shrunk = outcome.shrunk();
    if (shrunk != null) {
      minimal = shrunk.minimal();
      smallest = outcome.reduced();
    } else if (!ofState()) {
      smallest = outcome;
    }
    return true;
  }

  boolean isConfirmed() {
    return reproduced > 0;
  }

  public boolean ofState() {
    return first.job().state() != null;
  }

  /** The history proves any violation but a deadline that was missed on real time. */
  public Status status() {
    if (!waivers.isEmpty()) {
      return Status.WAIVED;
    }
    boolean mayBeLoad = first.missedDeadline() && !first.isExact() && !smallest.isExact();
    return mayBeLoad && !isConfirmed() ? Status.UNKNOWN : Status.INVALID;
  }

  /** The title of the run that also provides the text, the schedule and the report. */
  public String name() {
    String cause = smallest.cause().isEmpty() ? "" : " (" + smallest.cause() + ")";
    String also =
        smallest.allViolations().bySymptom().entrySet().stream()
            .filter(each -> novel.containsKey(each.getKey()) || isLasting(each.getValue()))
            .map(Map.Entry::getValue)
            .filter(each -> !each.equals(smallest.anomaly()))
            .map(each -> ", and " + each)
            .collect(Collectors.joining());
    return smallest.anomaly() + cause + also;
  }

  private boolean isLasting(String violation) {
    ViolationClass seen = ViolationClass.parse(violation);
    return seen.guarantee().equals(smallest.guarantee()) && AnomalyNames.isLasting(seen.anomaly());
  }

  /** Whether its title must have this violation, in the first place or a later one. */
  boolean names(String violation) {
    return first.anomaly().equals(violation) || novel.containsValue(violation);
  }

  /** How far it was replayed and shrunk, for the user. */
  public String progress() {
    if (ofState() && replays > 0) {
      return "shown by %d of %s on identical data"
          .formatted(reproduced, Wording.count(replays, "replay"));
    }
    if (isConfirmed()) {
      return "confirmed by a replay, "
          + (minimal
              ? "then shrunk"
              : "but not fully shrunk; to continue, pass its run to \"assay shrink\"")
          + Optional.ofNullable(smallest.shrunk()).map(Outcome.Shrunk::causes).orElse("");
    }
    if (replays > 0) {
      return "not reproduced in " + Wording.count(replays, "replay");
    }
    return waivers.isEmpty() ? "not replayed yet" : "not replayed";
  }

  private Set<String> suspectedFaults() {
    return FaultFamilies.suspected(smallest.job(), smallest.feedback().suspects());
  }

  /** The suspected families of faults that no trial with this violation has lacked. */
  Set<String> neededFaults() {
    Set<String> needed = FaultFamilies.withImplied(symptom().faults());
    needed.retainAll(commonFaults);
    return needed;
  }

  public Symptom symptom() {
    if (symptom == null) {
      Violations all = first.allViolations();
      symptom =
          new Symptom(
              smallest.guarantee(),
              smallest.cause(),
              List.copyOf(suspectedFaults()),
              ofState() || minimal,
              CrashSite.of(first.job()).map(CrashSite::text).orElse(""),
              Optional.ofNullable(all.complete()).map(_ -> all.isLasting(first.guarantee())));
    }
    return symptom;
  }

  /** Whether a trial violates the same guarantee with the same kind of exit. Thread-safe. */
  public boolean sameSignature(Outcome other) {
    return other.status() == Status.INVALID
        && first.guarantee().equals(other.guarantee())
        && (!first.hasSpecificAnomaly() || first.anomaly().equals(other.anomaly()))
        && sameExit(other)
        && hasOwnSymptoms(other.allViolations())
        && (first.allViolations().waived() || !other.allViolations().waived());
  }

  /**
   * An earlier release may have given the crash another title, so the finding's own replay supplies
   * the current one. Releases up to 1.0 stored the words of a log line, and no report.
   */
  private boolean sameExit(Outcome other) {
    Violations theirs = other.allViolations();
    ExitReport exit = theirs.exit();
    if (first.cause().isEmpty()
        || other.cause().isEmpty()
        || exit == null
        || hasLikeTitles(first.allViolations(), theirs)) {
      return first.cause().equals(other.cause());
    }
    if (hasLikeTitles(smallest.allViolations(), theirs)) {
      return smallest.cause().equals(other.cause());
    }
    ExitReport own = first.allViolations().exit();
    String words = NodeLog.template(exit.message());
    return other.job().finding() == number
        || (own == null
            ? first.cause().equals(words)
            : first.cause().equals(other.cause())
                || (!(own.stack().isEmpty() && words.isEmpty())
                    && own.stack().equals(exit.stack())
                    && NodeLog.template(own.message()).equals(words)));
  }

  private static boolean hasLikeTitles(Violations one, Violations other) {
    return one.exit() != null && Objects.equals(one.titles(), other.titles());
  }

  /** The stack and the last words of the node whose exit gives the finding its title. */
  public List<String> exitLines() {
    ExitReport exit = smallest.allViolations().exit();
    return exit == null || smallest.cause().isEmpty() ? List.of() : exit.lines();
  }

  /** Data that is lost for good and a read that was briefly stale are never the same finding. */
  private boolean hasOwnSymptoms(Violations other) {
    String guarantee = first.guarantee();
    return other.complete() == null
        || (first.allViolations().isLasting(guarantee) == other.isLasting(guarantee)
            && other.bySymptom().keySet().containsAll(novel.keySet()));
  }

  /** Unless an exit names the bug, the fault kinds distinguish two bugs with the same symptom. */
  boolean explains(Outcome other) {
    if (first.allViolations().waived() != other.allViolations().waived() || !sameSignature(other)) {
      return false;
    }
    if ((!first.cause().isEmpty() && !ExitReport.namesNoBug(first.cause()))
        || first.hasSpecificAnomaly()) {
      return true;
    }
    StateCut own = first.job().state();
    StateCut theirs = other.job().state();
    if (own != null || theirs != null) {
      return own != null && theirs != null && own.resembles(theirs);
    }
    return hasLikeStretches(other)
        || other.job().trial().kinds().containsAll(smallest.job().trial().kinds());
  }

  /** Older versions, which recorded no violations, treated all stretches as alike. */
  private boolean hasLikeStretches(Outcome other) {
    return !first.job().trial().stretches().isEmpty()
        && !other.job().trial().stretches().isEmpty()
        && (other.violations() == null
            || FaultFamilies.of(other.job()).containsAll(suspectedFaults()));
  }

  /** Whether a replay can say more of it. One replay says all of an exact run. */
  public boolean needsReplay() {
    if (smallest.isExact()) {
      return replays == 0 && !isConfirmed();
    }
    return ofState() ? replays < STATE_REPLAYS : !isConfirmed() && replays < MOST_REPLAYS;
  }

  /**
   * On real time, the suspects among many stretches are replayed first, and at last all. A missed
   * deadline is replayed alone there; a crash state has missed it alone before it became a finding.
   */
  public Job replay() {
    Trial trial = smallest.job().trial();
    List<Long> suspects = smallest.feedback().suspects();
    boolean whole = suspects.isEmpty() || smallest.isExact() || replays == MOST_REPLAYS - 1;
    boolean alone = first.missedDeadline() && !ofState() && !smallest.isExact();
    return new Job(
        Purpose.REPLAY,
        whole ? trial : trial.repeating(suspects),
        number,
        alone,
        first.job().state(),
        null);
  }

  public boolean needsShrinking() {
    return !ofState() && !minimal && (isConfirmed() || smallest.isExact());
  }

  public Job shrinking() {
    return new Job(Purpose.SHRINK, smallest.job().trial(), number, false, null, null);
  }
}
