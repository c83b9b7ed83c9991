package dev.assay.report.history;

import dev.assay.checker.history.Entry;
import dev.assay.checker.history.Events;
import dev.assay.checker.judge.ReportOrder;
import dev.assay.checker.run.FaultTally;
import dev.assay.checker.run.StretchPace;
import dev.assay.checker.situation.RunSample;
import dev.assay.checker.verdict.Guarantee;
import dev.assay.checker.verdict.Verdict;
import dev.assay.checker.verdict.Words;
import dev.assay.core.run.RunSpec;
import dev.assay.core.run.StillBroken;
import dev.assay.core.run.SystemLabel;
import dev.assay.report.text.Names;
import dev.assay.report.text.Untested;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The input of a report.
 *
 * @param history the run's history, in recorded order
 * @param verdict the merged verdict, with its one-sentence {@code reason}
 * @param guarantees each guarantee that was checked; sorted by {@link ReportOrder}
 * @param versions by name: {@code assay}, {@code java}, the system under test, ..., and {@link
 *     #JUDGE} if another version of the harness checked the run
 * @param unavailable the fault kinds that a group requested but were impossible, with the reasons
 * @param logs the nodes' logs
 * @param messages the messages between nodes around a violation
 * @param outageWarning present if the run is valid, but no operation succeeded under its faults
 * @param stillBroken the faults that the run left in a running cluster
 */
public record ReportInput(
    RunSpec spec,
    List<Entry> history,
    Verdict verdict,
    String reason,
    List<Guarantee> guarantees,
    String repeatCommand,
    Map<String, String> versions,
    Map<String, String> unavailable,
    List<TimedLog> logs,
    List<NodeMessage> messages,
    Optional<String> outageWarning,
    List<StillBroken> stillBroken) {
  /** The key in {@code versions} for the version of the harness that checked the run. */
  public static final String JUDGE = "judge";

  public ReportInput {
    history = List.copyOf(history);
    guarantees = ReportOrder.of(guarantees);
    versions = new TreeMap<>(versions);
    unavailable = new TreeMap<>(unavailable);
    logs = List.copyOf(logs);
    messages = List.copyOf(messages);
    stillBroken = List.copyOf(stillBroken);
  }

  /** The kinds of fault that were planned, and those that stretches have injected. */
  public List<String> faultKinds() {
    Stream<String> injected =
        FaultTally.of(history).stream()
            .map(FaultTally::kind)
            .filter(spec.faultPolicy().swarm()::contains);
    return Stream.concat(spec.faults().stream(), injected).distinct().toList();
  }

  /** A sentence on the run's stretches, if it had any. */
  public Optional<String> paceText() {
    return StretchPace.of(history).map(pace -> pace.text() + ".");
  }

  /** Sentences on what a valid run has not tested. */
  public List<String> untested() {
    RunSample sample = verdict == Verdict.VALID ? RunSample.of(history) : RunSample.NONE;
    return Untested.of(verdict, guarantees, sample).lines().stream().map(Words::sentence).toList();
  }

  /** The violated guarantees. */
  public List<Guarantee> broken() {
    return guarantees.stream().filter(guarantee -> guarantee.verdict() == Verdict.INVALID).toList();
  }

  public Names names() {
    return new Names(recorded() ? Events.clients(history) : Math.max(1, spec.concurrency()));
  }

  public boolean recorded() {
    return spec.cluster().equals(RecordedInput.CLUSTER);
  }

  public SystemLabel system() {
    return SystemLabel.of(spec.system(), versions);
  }
}
