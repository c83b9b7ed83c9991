package dev.assay.engine;

import dev.assay.checker.Limits;
import dev.assay.checker.history.Entry;
import dev.assay.checker.history.History;
import dev.assay.checker.judge.CheckRegistry;
import dev.assay.checker.judge.Judge;
import dev.assay.checker.judge.Judgement;
import dev.assay.checker.run.LeftOutFaults;
import dev.assay.cluster.EnvironmentException;
import dev.assay.cluster.disk.NodeDisk;
import dev.assay.cluster.reaper.RunRecord;
import dev.assay.core.plan.Plan;
import dev.assay.core.run.RunDescription;
import dev.assay.core.run.RunFiles;
import dev.assay.core.run.RunSpec;
import dev.assay.core.run.RunSpecJson;
import dev.assay.core.run.TimeRange;
import dev.assay.core.spi.Workload;
import dev.assay.engine.StretchDecision.Origin;
import dev.assay.history.fault.FaultKind;
import dev.assay.history.fault.QualifiedName;
import dev.assay.nemesis.EssentialFaults;
import dev.assay.nemesis.FaultKinds;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Executes one run on any backend, checks its history and writes its files. */
public final class Run {
  private Run() {}

  /** A run's result with its history. */
  public record Checked(RunResult result, List<Entry> history) {}

  /**
   * Like {@link TestDefinition#run}, but writes no reports and no link, since the caller deletes
   * most runs. An interrupted trial leaves no files. If it {@code records}, each node's folder gets
   * a journal of its disk.
   */
  public static Checked trial(TestDefinition test, Path out, RunListener listener, boolean records)
      throws IOException, InterruptedException {
    return execute(test, out, listener, false, records);
  }

  static RunResult execute(TestDefinition asked, Path out, RunListener listener)
      throws IOException, InterruptedException {
    return execute(asked, out, listener, true, false).result();
  }

  private static Checked execute(
      TestDefinition asked, Path out, RunListener listener, boolean reports, boolean records)
      throws IOException, InterruptedException {
    Stopwatch watch = new Stopwatch();
    Backend hosting = asked.hosting();
    requireSupported(asked, hosting, listener);
    String version = UsageException.unlessGiven(() -> hosting.version(asked));
    TestDefinition test = hosting.prepare(asked, out, listener);
    Stopwatch clock = clock(test.state());
    RunDescription run = describe(test, version, clock);
    boolean drawn = isSeeded(test);
    RunFiles files = folder(out, run, clock, reports);
    try (RunSecrets secrets = new RunSecrets(test, files, listener)) {
      Recording recording = new Recording(test, run, files, clock, listener);
      create(recording, records);
      Backend.Sequel sequel = record(hosting, recording);
      files.requireWritable();
      List<Entry> history = History.read(files.history()).entries();
      Judgement judgement = explained(test, run, files, history);
      secrets.maskLogs();
      sequel.explain(RunResult.evidence(judgement));
      boolean seeded = drawn && !omitsNamedKind(test, judgement);
      RunResult checked =
          new RunResult(run, hosting, seeded, test.rerun(), files, judgement, watch.millis())
              .having(history);
      if (reports) {
        checked.write(history);
      }
      sequel.cleanUp(judgement.verdict());
      return new Checked(checked, history);
    } catch (IOException | RuntimeException failed) {
      if (!(failed instanceof InterruptedRunException)) {
        files.requireWritable();
      } else if (!reports) {
        discard(files, listener);
      }
      throw failed;
    }
  }

  /** The index takes a run with a record for running. A real cluster keeps that record itself. */
  private static Backend.Sequel record(Backend hosting, Recording recording)
      throws IOException, InterruptedException {
    if (!hosting.supports(Backend.Feature.EXACT_REPLAY)) {
      return hosting.record(recording);
    }
    try (RunRecord _ = RunRecord.open(recording.files().folder())) {
      return hosting.record(recording);
    }
  }

  private static void create(Recording recording, boolean records) throws IOException {
    RunFiles files = recording.files();
    RunSpecJson.write(files.run(), recording.run());
    recording.listener().created(files);
    CrashState state = recording.test().state();
    if (records || state != null) {
      CrashState.prepareDisks(state, files, recording.run().spec().nodeNames(), recording.clock());
    }
  }

  private static void discard(RunFiles files, RunListener listener) throws IOException {
    listener.discarding(files);
    RunFiles.delete(files.folder());
  }

  private static RunFiles folder(Path out, RunDescription run, Stopwatch clock, boolean linked) {
    return linked
        ? RunFiles.create(out, run.spec(), run.faultWords(), clock.began())
        : RunFiles.createUnlinked(out, run.spec(), run.faultWords(), clock.began());
  }

  /** Whether the run's options and seed lead to its plan, and to stretches only if it has them. */
  private static boolean isSeeded(TestDefinition test) {
    RunSpec spec = test.spec();
    boolean gainsStretches =
        spec.faultPolicy().swarm().isEmpty()
            && !spec.faultPolicy().paced()
            && test.faults().words().equals(spec.faults())
            && StretchDecision.of(Origin.SEED, test.hosting(), test.workload(), spec, spec.faults())
                .reason()
                .isEmpty();
    return test.state() == null
        && test.hosting().variation().stored().isEmpty()
        && spec.variety().usual()
        && !gainsStretches
        && test.faults()
            .plan()
            .equals(TestDefinition.drawnPlan(spec, test.system(), test.hosting(), test.workload()));
  }

  /** No option makes a kind optional, so only a replay gives such a run its verdict again. */
  private static boolean omitsNamedKind(TestDefinition test, Judgement judgement) {
    return test.spec().faultPolicy().optional()
        && !LeftOutFaults.in(judgement.guarantees()).isEmpty();
  }

  /** Checks a history with its workload's checkers. */
  public static Judgement check(Workload workload, List<Entry> history) {
    return Judge.judge(history, CheckRegistry.withRunChecks(workload.checkers()), Limits.DEFAULT);
  }

  private static Judgement explained(
      TestDefinition test, RunDescription run, RunFiles files, List<Entry> history) {
    return KnownCauses.explained(
        check(test.workload(), history), run, files, history, test.system().server()::knownCause);
  }

  /** After a crash, the history's time goes on from there. */
  private static Stopwatch clock(@Nullable CrashState state) {
    long nanos = state == null ? 0 : state.history().getLast().time();
    Stopwatch now = new Stopwatch();
    return new Stopwatch(now.began().minusNanos(nanos), now.beganNanos() - nanos);
  }

  private static void requireSupported(TestDefinition asked, Backend hosting, RunListener listener)
      throws EnvironmentException {
    // An invalid limit is reported before any file is written.
    var _ = listener.dataLimit();
    String noDisks =
        asked.state() == null || hosting.supports(Backend.Feature.UNMOUNTED_DISKS)
            ? ""
            : NodeDisk.lack(false);
    EnvironmentException.refuse(!noDisks.isEmpty(), "cannot replay a crash state: " + noDisks);
    UsageException.refuse(
        asked.hitsClients() && !asked.lease().isClaimed(),
        "faults of clients need a run with leases: use the workload lock or election, and see"
            + " docs/reference/leases.md");
    if (!Plan.of(asked.faults().plan()).stretches().isEmpty()) {
      RunSpec spec = asked.spec();
      String why =
          StretchDecision.of(Origin.WRITTEN, hosting, asked.workload(), spec, spec.faults())
              .reason();
      UsageException.refuse(!why.isEmpty(), "the plan has stretches, but " + why);
      UsageException.refuse(
          Plan.of(asked.faults().plan()).needsEvents()
              && !hosting.supports(Backend.Feature.NODE_EVENTS),
          "the plan waits for events of the nodes, which needs --cluster virtual");
    }
  }

  private static RunDescription describe(TestDefinition test, String version, Stopwatch clock) {
    RunSpec spec = test.spec();
    List<String> words = test.faults().words();
    String late =
        RunResult.NO_TIME
            + TimeRange.text(spec.timeLimitMillis())
            + "; another seed selects other fault kinds";
    List<String> used =
        Stream.concat(spec.faults().stream(), spec.faultPolicy().swarm().stream()).toList();
    Map<String, String> leftOut =
        new TreeMap<>(FaultKinds.leftOut(words, spec.nodes(), test.means(), used, late));
    if (test.faults().fixed() && spec.faultPolicy().optional()) {
      // A run of situations may have no time even for a kind that its words name.
      words.stream()
          .filter(it -> QualifiedName.isUnqualified(it) && FaultKind.of(it).isPresent())
          .filter(it -> !used.contains(it))
          .forEach(it -> leftOut.putIfAbsent(it, late));
    }
    List<String> claimed =
        EssentialFaults.claimed(spec, test.means(), test.system().server().lease());
    // Other kinds that did not fit are only counted.
    for (String kind : EssentialFaults.unused(claimed, used)) {
      leftOut.replace(kind, late, "claimed, but not tested in this run; raise --time-limit");
    }
    test.faults().leftOut().forEach(leftOut::putIfAbsent);
    return new RunDescription(
        spec,
        words,
        clock.began().toString(),
        Versions.with(spec.system(), version),
        test.faults().plan(),
        leftOut);
  }
}
