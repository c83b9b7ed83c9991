package dev.assay.search.trial;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import dev.assay.batch.ViolationClass;
import dev.assay.checker.judge.Judge;
import dev.assay.checker.verdict.Guarantee;
import dev.assay.report.suite.Status;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * A finished trial: one line of the journal.
 *
 * @param status valid, invalid, unknown, or error if it could not be run
 * @param proven whether all its faults were proven, so that it reached its crash point; for
 *     stretches, whether they caused an election
 * @param anomaly the violation of an invalid trial, as {@code guarantee: anomaly}
 * @param cause the title of a node's exit, or the mark of a {@link Doubt}; else empty
 * @param folder the run's folder, relative to the search's; it is kept only for a finding
 * @param endMillis the search's elapsed time when the trial ended
 * @param ownMillis see {@link OwnCost}; null on virtual time, or if it did not run
 * @param violations null if there are none, or an older version ran it
 * @param shrunk null unless it has shrunk a finding, or is invalid and left some faults unused
 */
public record Outcome(
    Job job,
    Status status,
    boolean proven,
    String anomaly,
    String cause,
    String reason,
    @JsonProperty("seen") Feedback feedback,
    String folder,
    long millis,
    long endMillis,
    @Nullable Long ownMillis,
    @Nullable Violations violations,
    @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Shrunk shrunk) {
  /** Why a trial has no verdict, where the search acts on that. Journals store these names. */
  public enum Doubt {
    /** It has a {@linkplain Guarantee#suspected suspected} violation. */
    SUSPECTED,
    /** A gap of virtual time could explain its failure. */
    GAP,
    /** The nodes have not used the links that its faults hit. */
    UNUSED_LINKS;

    /** Its form in a journal. */
    public String mark() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /**
   * The smallest trial that shows the violation without omitting operations.
   *
   * @param minimal whether shrinking ended because nothing more could be removed
   * @param needed the positions, from 1, of the faults without which a replay passed; null if
   *     unknown
   */
  public record Shrunk(
      @JsonProperty("script") Trial trial,
      boolean minimal,
      @JsonInclude(JsonInclude.Include.NON_EMPTY) @Nullable List<Integer> needed) {
    public Shrunk(Trial trial, boolean minimal) {
      this(trial, minimal, null);
    }

    /** A clause that names the needed faults; empty unless a replay has shown one to be needed. */
    public String causes() {
      if (needed == null || needed.isEmpty()) {
        return "";
      }
      List<String> names =
          needed.stream()
              .map(at -> "%d (%s)".formatted(at, trial.faults().get(at - 1).kind()))
              .toList();
      return (names.size() == 1
              ? "; it needs step %s of its schedule, since a replay without it passed"
              : "; it needs steps %s of its schedule, since a replay without each passed")
          .formatted(String.join(", ", names));
    }
  }

  /** A trial without a violation. */
  public static Outcome of(Job job, Status status, boolean proven, String reason, long millis) {
    return new Outcome(
        job, status, proven, "", "", reason, Feedback.NONE, "", millis, 0, null, null, null);
  }

  /** A trial without a verdict. */
  public static Outcome unknown(Job job, Doubt doubt, boolean proven, String reason, long millis) {
    return new Outcome(
        job,
        Status.UNKNOWN,
        proven,
        "",
        doubt.mark(),
        reason,
        Feedback.NONE,
        "",
        millis,
        0,
        null,
        null,
        null);
  }

  public boolean has(Doubt doubt) {
    return status == Status.UNKNOWN && cause.equals(doubt.mark());
  }

  public Outcome violating(String newAnomaly, String newCause, @Nullable Violations all) {
    return new Outcome(
        job,
        Status.INVALID,
        proven,
        newAnomaly,
        newCause,
        reason,
        feedback,
        folder,
        millis,
        endMillis,
        ownMillis,
        all,
        shrunk);
  }

  /** The same trial under the title of each of its {@link Violations#further} violations. */
  public List<Outcome> further() {
    List<Violations.Further> others = allViolations().further();
    return others == null ? List.of() : others.stream().map(this::titled).toList();
  }

  private Outcome titled(Violations.Further other) {
    return new Outcome(
        job,
        status,
        proven,
        other.anomaly(),
        other.cause(),
        other.reason(),
        Feedback.suspecting(other.suspects()).with(feedback.trace(), feedback.activity()),
        folder,
        millis,
        endMillis,
        ownMillis,
        violations,
        shrunk);
  }

  /** The same violation as a trial without a verdict. */
  public Outcome doubted(String why) {
    return new Outcome(
        job,
        Status.UNKNOWN,
        false,
        anomaly,
        cause,
        why + ": " + reason,
        feedback,
        folder,
        millis,
        endMillis,
        ownMillis,
        violations,
        shrunk);
  }

  public Outcome with(Feedback other) {
    return new Outcome(
        job,
        status,
        proven,
        anomaly,
        cause,
        reason,
        other,
        folder,
        millis,
        endMillis,
        ownMillis,
        violations,
        shrunk);
  }

  public Outcome with(Job otherJob, @Nullable Shrunk otherShrunk) {
    return new Outcome(
        otherJob,
        status,
        proven,
        anomaly,
        cause,
        reason,
        feedback,
        folder,
        millis,
        endMillis,
        ownMillis,
        violations,
        otherShrunk);
  }

  /** This outcome with the smallest trial that is known to give it. */
  public Outcome reduced() {
    return shrunk == null ? this : with(job.with(shrunk.trial()), shrunk);
  }

  public Outcome in(String runFolder, long took, @Nullable Long own) {
    return new Outcome(
        job,
        status,
        proven,
        anomaly,
        cause,
        reason,
        feedback,
        runFolder,
        took,
        endMillis,
        own,
        violations,
        shrunk);
  }

  public Outcome endedAt(long end) {
    return new Outcome(
        job,
        status,
        proven,
        anomaly,
        cause,
        reason,
        feedback,
        folder,
        millis,
        end,
        ownMillis,
        violations,
        shrunk);
  }

  /** Whether its trial and seed repeat it exactly, on any machine. */
  public boolean isExact() {
    return feedback.trace() != null;
  }

  /** The time that it counts with. A search that a seed repeats must not depend on the real one. */
  public long costMillis(Target target) {
    Trace trace = feedback.trace();
    boolean shared = target.scope().sharing() != Scope.Sharing.NONE;
    return trace == null || shared || job.purpose() == Purpose.SHRINK ? millis : trace.workMillis();
  }

  /** Whether its violation is a missed deadline, which a slow machine can cause on real time. */
  public boolean missedDeadline() {
    return ViolationClass.parse(anomaly).isMissedDeadline();
  }

  /** One bug can appear as several anomalies of the same guarantee. */
  public String guarantee() {
    return ViolationClass.parse(anomaly).guarantee();
  }

  /** Whether its anomaly alone identifies a bug. */
  public boolean hasSpecificAnomaly() {
    return Judge.isSpecific(guarantee());
  }

  /** An older journal has only the violation in the title. */
  public Violations allViolations() {
    return violations != null
        ? violations
        : new Violations(job.trial().workload(), List.of(anomaly), !cause.isEmpty(), false);
  }
}
