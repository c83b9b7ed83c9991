package dev.assay.cli.run;

import dev.assay.checker.history.Entry;
import dev.assay.checker.history.History;
import dev.assay.checker.invariant.NodeState;
import dev.assay.checker.verdict.Verdict;
import dev.assay.core.spi.Workload;
import dev.assay.core.system.Abilities;
import dev.assay.engine.FaultSchedule;
import dev.assay.engine.NotStartedException;
import dev.assay.engine.Run;
import dev.assay.engine.RunOption;
import dev.assay.engine.RunResult;
import dev.assay.engine.TestDefinition;
import dev.assay.engine.UsageException;
import dev.assay.engine.define.RunRequest;
import dev.assay.report.history.SnapshotInstalls;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Finds out for {@code try} whether Assay recognises the server's installed snapshots. If that is
 * cheap, it makes a follower need one in a further run, which does not affect the exit code.
 */
final class SnapshotProbe {
  /** More writes would take longer than a few seconds. */
  private static final int MAX_WRITES = 1_000;

  private static final int LEAST_NODES = 3;
  private static final int CLIENTS = 10;
  private static final double RATE = 1_000;

  private static final String ADD =
      "add snapshot-log: 'REGEX' for the line that a node logs when it has installed one, or report"
          + " snapshots_installed in its state (docs/reference/description.md#snapshots)";

  private final RunRequest request;
  private final Path out;

  /** {@code request} has the user's description, cluster and settings. */
  SnapshotProbe(RunRequest request, Path out) {
    this.request = request;
    this.out = out;
  }

  /** What to print after the runs of {@code try}, of which {@code first} is one. */
  List<String> lines(TestDefinition first, List<RunResult> results)
      throws IOException, InterruptedException {
    long seen = 0;
    for (RunResult result : results) {
      seen += SnapshotInstalls.in(result.files(), history(result));
    }
    if (seen > 0) {
      return List.of(recognised(seen));
    }
    Abilities.Tunable tunable =
        first.system().server().ability(Abilities.Tunable.class).orElseThrow();
    int writes = tunable.writesToOutrun(request.settings());
    Optional<String> obstacle = obstacle(first, results, writes);
    if (obstacle.isPresent()) {
      return unchecked(results.getFirst(), obstacle.get());
    }
    try {
      return provoked(run(first, tunable.choices(), writes), writes);
    } catch (NotStartedException | UsageException failed) {
      return unchecked(results.getFirst(), String.valueOf(failed.getMessage()));
    }
  }

  private static Optional<String> obstacle(
      TestDefinition first, List<RunResult> results, int writes) {
    if (writes == 0 || writes > MAX_WRITES) {
      return Optional.of("the description has no snapshot-after of at most " + MAX_WRITES);
    }
    if (results.stream().anyMatch(each -> each.judgement().verdict() != Verdict.VALID)) {
      return Optional.of("a run was not valid");
    }
    boolean possible =
        first.spec().nodes() >= LEAST_NODES
            && !results.getFirst().judgement().leaders().isEmpty()
            && Workload.Ability.STRETCHES.suits(first.workload());
    return possible
        ? Optional.empty()
        : Optional.of("that needs three nodes, a known leader and a workload such as register");
  }

  private Run.Checked run(TestDefinition first, Map<String, List<String>> varied, int writes)
      throws IOException, InterruptedException {
    Map<String, String> settings = new TreeMap<>(request.settings());
    varied.forEach((name, values) -> settings.putIfAbsent(name, values.getFirst()));
    FaultSchedule schedule = schedule(writes);
    request.set(RunOption.SETTINGS, settings);
    request.workloads = List.of(first.spec().workload());
    request.faults = schedule.kinds();
    request.set(RunOption.CONCURRENCY, CLIENTS);
    request.set(RunOption.RATE, RATE);
    return Run.trial(schedule.in(request.tests().getFirst(), false), out, _ -> {}, false);
  }

  /** The last step only gives the follower time to catch up. */
  private static FaultSchedule schedule(int writes) {
    return FaultSchedule.parse(
        "the schedule of try",
        """
        millis=100
        kill 0 10 stretch=1 roles=f1 await=leader+writes:1 until=ballast:%d+idle+time:50
        pause 20 10 stretch=1 roles=f1 await=writes:1+quiet:1
        """
            .formatted(writes));
  }

  private static List<String> provoked(Run.Checked run, int writes) {
    RunResult result = run.result();
    long seen = SnapshotInstalls.in(result.files(), run.history());
    List<String> lines = new ArrayList<>();
    if (seen > 0) {
      lines.add(recognised(seen) + " after a follower had missed " + writes + " writes");
    } else {
      lines.add(
          "none was recognised, although a follower missed %d writes; see the nodes' logs in %s"
              .formatted(writes, result.files().folder()));
      lines.add(
          "if it installed one, %s; if not, raise snapshot-after"
              .formatted(source(run.history()).map(name -> "correct " + name).orElse(ADD)));
    }
    if (result.judgement().verdict() == Verdict.INVALID) {
      lines.add(
          "that run, %s, is invalid: %s"
              .formatted(result.files().folder(), result.judgement().reason()));
    }
    return lines;
  }

  private static List<String> unchecked(RunResult result, String why) throws IOException {
    return List.of(
        "none was seen, and try did not provoke one: " + why,
        source(history(result))
            .map(name -> "Assay will count them by " + name)
            .orElse("Assay may not recognise this server's snapshots; if it has any, " + ADD));
  }

  /** How the description says to recognise a snapshot. */
  private static Optional<String> source(List<Entry> history) {
    if (!SnapshotInstalls.pattern(history).isEmpty()) {
      return Optional.of("snapshot-log");
    }
    return Optional.of(NodeState.SNAPSHOTS_INSTALLED)
        .filter(_ -> !SnapshotInstalls.counters(history).isEmpty());
  }

  private static String recognised(long count) {
    return count == 1 ? "1 installation was recognised" : count + " installations were recognised";
  }

  private static List<Entry> history(RunResult result) throws IOException {
    return History.read(result.files().history()).entries();
  }
}
