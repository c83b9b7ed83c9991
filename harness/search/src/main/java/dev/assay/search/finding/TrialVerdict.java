package dev.assay.search.finding;

import dev.assay.batch.Circumstances;
import dev.assay.batch.RunFindings;
import dev.assay.checker.history.Actor;
import dev.assay.checker.history.Entry;
import dev.assay.checker.history.EntryType;
import dev.assay.checker.history.Events;
import dev.assay.checker.history.ExitReport;
import dev.assay.checker.judge.Judgement;
import dev.assay.checker.judge.ReportOrder;
import dev.assay.checker.run.GapExcuses;
import dev.assay.checker.run.MissedTraffic;
import dev.assay.checker.run.RecordedFault;
import dev.assay.checker.run.SuspectStretches;
import dev.assay.checker.verdict.Guarantee;
import dev.assay.checker.verdict.Verdict;
import dev.assay.engine.Run;
import dev.assay.engine.RunResult;
import dev.assay.history.fault.FaultFields;
import dev.assay.report.suite.Status;
import dev.assay.search.trial.Feedback;
import dev.assay.search.trial.Job;
import dev.assay.search.trial.Outcome;
import dev.assay.search.trial.Outcome.Doubt;
import dev.assay.search.trial.StateCut;
import dev.assay.search.trial.Violations;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Decides whether the server caused a trial's verdict, and whether its faults took effect. */
public final class TrialVerdict {
  private final RunResult run;
  private final List<Entry> history;
  private final WaiverCheck waivers;
  private final Predicate<String> passedOver;

  /** For {@code passedOver}, see {@link Findings#passedOver}. */
  public TrialVerdict(Run.Checked checked, WaiverCheck waivers, Predicate<String> passedOver) {
    this.passedOver = passedOver;
    this.run = checked.result();
    this.history = checked.history();
    this.waivers = waivers;
  }

  /** Its feedback has only the suspect stretches. */
  public Outcome of(Job job) {
    Judgement judgement = run.judgement();
    boolean proven = isProven(job, judgement);
    Set<String> nodes = Set.copyOf(run.spec().nodeNames());
    List<Guarantee> broken =
        RunFindings.violations(judgement).stream()
            .filter(each -> !excused(each, history, nodes))
            .toList();
    if (broken.isEmpty()) {
      return withoutViolation(job, proven, judgement);
    }
    return invalid(job, proven, broken, nodes);
  }

  /** A step that waits for a client's state may miss it, and its situation is then tried again. */
  private boolean isProven(Job job, Judgement judgement) {
    if (job.trial().plan().awaitsSituations()) {
      return judgement.faultsProven() > 0;
    }
    return job.trial().stretches().isEmpty()
        ? provedAllFaults(job) && keptOrder(job.state())
        : sawElection() || (run.spec().nodes() == 1 && judgement.faultsProven() > 0);
  }

  private Outcome withoutViolation(Job job, boolean proven, Judgement judgement) {
    List<Guarantee> all = judgement.guarantees();
    Optional<Guarantee> suspected = all.stream().filter(Guarantee::isSuspected).findFirst();
    if (suspected.isPresent()) {
      return Outcome.unknown(job, Doubt.SUSPECTED, proven, suspected.get().reason(), run.millis());
    }
    if (ReportOrder.leadsWith(all, GapExcuses.DETAIL)) {
      return Outcome.unknown(job, Doubt.GAP, proven, judgement.reason(), run.millis());
    }
    if (ReportOrder.leadsWith(all, MissedTraffic.BETWEEN_NODES)) {
      return Outcome.unknown(job, Doubt.UNUSED_LINKS, proven, judgement.reason(), run.millis());
    }
    Status status = judgement.verdict() == Verdict.UNKNOWN ? Status.UNKNOWN : Status.VALID;
    return Outcome.of(job, status, proven, judgement.reason(), run.millis());
  }

  private Outcome invalid(Job job, boolean proven, List<Guarantee> broken, Set<String> nodes) {
    Entry death =
        Circumstances.exits(history)
            .findFirst()
            .filter(it -> nodes.contains(it.actor().toString()))
            .orElse(null);
    ExitReport report = death == null ? null : ExitReport.of(death).orElse(null);
    String exit = report != null ? report.cause() : death == null ? "" : "no message";
    String workload = run.spec().workload();
    Circumstances seen = Circumstances.of(broken, history);
    Predicate<Guarantee> waived =
        each -> waivers.covers(workload, RunFindings.classesOf(each), seen);
    Headline headline = Headline.of(broken, exit, waived, passedOver);
    List<String> classes =
        broken.stream().flatMap(it -> RunFindings.classesOf(it).stream()).toList();
    var all =
        new Violations(
            workload,
            classes,
            !exit.isEmpty(),
            waived.test(headline.violation()),
            report,
            true,
            seen);
    List<Violations.Further> further =
        headline.further(broken.stream().filter(waived.negate()).toList(), exit).stream()
            .map(it -> new Violations.Further(it.anomaly(), it.cause(), it.reason(), suspects(it)))
            .toList();
    return Outcome.of(job, Status.INVALID, proven, headline.reason(), run.millis())
        .violating(headline.anomaly(), headline.cause(), all.with(further))
        .with(Feedback.suspecting(suspects(headline)));
  }

  private List<Long> suspects(Headline headline) {
    return SuspectStretches.of(history, headline.violation().evidence());
  }

  /** A crash is meant to interrupt a maintenance action, so those need no proof. */
  private boolean provedAllFaults(Job job) {
    return RecordedFault.faults(history).stream().filter(RecordedFault::isProven).count()
        == job.trial().injected().size();
  }

  /** Whether the nodes that started first on a crash state have served without the others. */
  private boolean keptOrder(@Nullable StateCut state) {
    return state == null
        || state.first().size() == run.spec().nodes()
        || Events.of(history, Events.QUORUM_SERVED).findAny().isPresent();
  }

  /** Some cuts of a stretch meet no traffic. The check {@code exercised} covers each kind. */
  private boolean sawElection() {
    return Events.of(history, Events.PACE)
        .anyMatch(pace -> Events.fields(pace).get("elections") instanceof Long count && count > 0);
  }

  /**
   * A node may stop serving, or exit, after an I/O error until it is restarted. That is correct as
   * long as the other nodes serve.
   */
  public static boolean excused(Guarantee broken, List<Entry> history, Set<String> nodes) {
    List<String> failed =
        history.stream()
            .filter(
                entry -> entry.actor() instanceof Actor.Nemesis && entry.type() == EntryType.INFO)
            .map(Events::fields)
            .filter(fields -> Boolean.FALSE.equals(fields.get("restart")))
            .flatMap(fields -> Events.texts(fields, FaultFields.NODES).stream())
            .toList();
    if (failed.isEmpty() || !Headline.ofLiveness(broken)) {
      return false;
    }
    long finalPhase = Events.finalPhase(history);
    Set<String> serving = new TreeSet<>(failed);
    history.stream()
        .filter(entry -> entry.index() > finalPhase && entry.type() == EntryType.OK)
        .forEach(entry -> serving.add(String.valueOf(entry.node())));
    return serving.containsAll(nodes);
  }
}
