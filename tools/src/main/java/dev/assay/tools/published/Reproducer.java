package dev.assay.tools.published;

import dev.assay.batch.ResultFiles;
import dev.assay.batch.Shard;
import dev.assay.batch.Trials;
import dev.assay.batch.Waivers;
import dev.assay.checker.history.Events;
import dev.assay.checker.judge.Judgement;
import dev.assay.checker.verdict.Verdict;
import dev.assay.cluster.Capabilities;
import dev.assay.cluster.EnvironmentException;
import dev.assay.core.fault.ActionKind;
import dev.assay.core.run.RunFiles;
import dev.assay.core.run.RunSpec;
import dev.assay.engine.CrashState;
import dev.assay.engine.RunListener;
import dev.assay.engine.RunResult;
import dev.assay.engine.Stopwatch;
import dev.assay.engine.backend.Backends;
import dev.assay.engine.define.TestSetup;
import dev.assay.nemesis.FaultKinds;
import dev.assay.search.ExploreFiles;
import dev.assay.search.Explorer;
import dev.assay.search.SearchListener;
import dev.assay.search.TrialRunner;
import dev.assay.search.budget.Parallelism;
import dev.assay.search.trial.Hostings;
import dev.assay.search.trial.Target;
import dev.assay.tools.published.Reproduction.Outcome;
import dev.assay.tools.published.Reproduction.Run;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Runs the scripted fault schedules of published bugs on the releases that have and fix them. */
public record Reproducer(Releases releases, Path out, RunListener listener) {
  /**
   * Checks that this machine supports the bugs' faults, and fetches ZooKeeper's releases. Returns
   * the bugs that can be run. One of etcd or of a library without its releases is an error only if
   * it is {@code named}.
   */
  public List<PublishedBug> prepare(List<PublishedBug> bugs, boolean named)
      throws IOException, InterruptedException {
    List<PublishedBug> ready = new ArrayList<>(bugs);
    for (PublishedBug bug : bugs.stream().filter(PublishedBug::hasScheduleFile).toList()) {
      Optional<String> missing =
          bug.releases().stream().flatMap(it -> lack(bug, it).stream()).findFirst();
      if (missing.isPresent()) {
        String why = bug.name() + " needs " + missing.get();
        EnvironmentException.refuse(named, why + " (see docs/explanation/published.md)");
        listener.notice("skipped: " + why);
        ready.remove(bug);
      }
    }
    prepareZooKeeper(bugs.stream().filter(bug -> !bug.hasScheduleFile()).toList());
    return ready;
  }

  /** What the user must provide of a release; empty if it is there. */
  private Optional<String> lack(PublishedBug bug, String release) {
    if (bug.isOfLibrary()) {
      Path folder = bug.recipe().resolve("lib").resolve(release);
      return Optional.of(
              "the library in %s: run examples/recipes/prepare %s %s"
                  .formatted(folder, bug.field("library"), release))
          .filter(_ -> !Files.isDirectory(folder));
    }
    Path program = releases.jars(release).resolve("etcd");
    return Optional.of("that release's program at " + program)
        .filter(_ -> !Files.isExecutable(program));
  }

  private void prepareZooKeeper(List<PublishedBug> bugs) throws IOException, InterruptedException {
    Capabilities here = Backends.PROCESS.capabilities(RunSpec.Own.NONE);
    for (PublishedBug bug : bugs) {
      for (ActionKind action : FaultKinds.actions(bug.schedule().kinds())) {
        if (!here.actions().contains(action)) {
          throw new EnvironmentException(
              "%s needs the fault %s, which is unavailable: %s"
                  .formatted(bug.name(), action, here.lacking().get(action)));
        }
      }
    }
    List<String> needed = bugs.stream().flatMap(bug -> bug.releases().stream()).toList();
    releases.requireAsNamed(needed);
    List<String> missing = releases.missing(needed);
    if (!missing.isEmpty()) {
      listener.notice("using Maven to download ZooKeeper " + String.join(", ", missing));
      releases.fetch(missing);
    }
  }

  public Run run(PublishedBug bug, String release, long seed)
      throws IOException, InterruptedException {
    RunResult checked = TestSetup.define(bug.on(release, seed, releases::jars)).run(out, listener);
    Judgement judgement = checked.judgement();
    Outcome outcome = outcome(bug, release, judgement, outputs(checked.files()));
    listener.notice(
        "%s on %s: %s: %s".formatted(bug.name(), release, outcome.word(), judgement.reason()));
    return new Run(
        outcome, judgement.reason(), checked.files().folder().toString(), checked.millis());
  }

  /**
   * Lets the explorer search the affected release; the bug's signature only ends the search.
   * Returns empty if no trial showed the bug. The result's time is that of the whole search.
   */
  public Optional<Run> explore(
      PublishedBug bug, long seed, Trials trials, Parallelism parallelism, SearchListener progress)
      throws IOException, InterruptedException {
    Target target =
        bug.isOfLibrary()
            ? Target.of(bug.unscripted(seed, releases::jars), List.of(), List.of())
            : Target.preferringStates(
                bug.unscripted(seed, releases::jars), List.of(), List.of("all"));
    target = bug.isOfEtcd() ? target.withFreeSize() : target;
    Path folder =
        ResultFiles.folder(out.resolve(bug.name()), "explore", new Stopwatch().began(), seed);
    Hostings hostings = Hostings.only(target);
    String command = hostings.command().toString();
    AtomicReference<@Nullable Run> shown = new AtomicReference<>();
    TrialRunner.Watcher signature =
        run -> {
          if (run.judgement().verdict() != Verdict.INVALID) {
            return;
          }
          List<String> kinds = kinds(run);
          boolean caused = bug.found("needs", kinds) && !kinds.contains(bug.field("without"));
          if (caused && bug.shownBy(run.judgement().guarantees(), outputs(run.files()))) {
            long millis = trials.elapsedNanos() / 1_000_000;
            shown.compareAndSet(
                null, new Run(Outcome.SHOWN, run.judgement().reason(), folder.toString(), millis));
            trials.cancel();
          }
        };
    var _ =
        new Explorer(
                hostings,
                new Shard(1, 1),
                new ExploreFiles(folder, seed, command),
                Waivers.NONE,
                progress)
            .run(
                new Explorer.Limits(trials, Duration.ZERO, parallelism, Integer.MAX_VALUE),
                signature);
    return Optional.ofNullable(shown.get());
  }

  private static List<String> kinds(RunResult run) {
    return CrashState.in(run.files().folder())
        .map(state ->
            Events.crashes(state.history()).stream()
                .map(crash -> "" + Events.fields(crash).get("kind"))
                .toList())
        .orElseGet(run.judgement()::kindsProven);
  }

  /** A valid run counts only if the fault schedule had its intended effect. */
  public static Outcome outcome(
      PublishedBug bug, String release, Judgement judgement, List<String> outputs) {
    if (judgement.verdict() == Verdict.INVALID) {
      boolean shown = bug.shownBy(judgement.guarantees(), outputs);
      return shown ? Outcome.SHOWN : Outcome.OTHER;
    }
    boolean carriedOut =
        (bug.hasScheduleFile() || judgement.faultsProven() == bug.schedule().steps().size())
            && (release.equals(bug.affected()) || bug.found("reached", outputs));
    return carriedOut && judgement.verdict() == Verdict.VALID ? Outcome.VALID : Outcome.UNKNOWN;
  }

  /** Includes what the nodes printed before a computed crash. */
  private static List<String> outputs(RunFiles run) throws IOException {
    CrashState state = new CrashState(run.state());
    List<String> outputs = new ArrayList<>();
    try (Stream<Path> folders = Files.list(run.nodes())) {
      for (Path log :
          folders
              .flatMap(
                  node -> Stream.of(node.resolve("server.log"), state.log("" + node.getFileName())))
              .toList()) {
        if (Files.isRegularFile(log)) {
          outputs.add(new String(Files.readAllBytes(log), StandardCharsets.UTF_8));
        }
      }
    }
    return outputs;
  }
}
