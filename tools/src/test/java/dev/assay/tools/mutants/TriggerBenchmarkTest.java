package dev.assay.tools.mutants;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.assay.batch.Trials;
import dev.assay.checker.verdict.Verdict;
import dev.assay.cluster.EnvironmentException;
import dev.assay.tools.mutants.TriggerCounts.Replays;
import dev.assay.tools.mutants.TriggerCounts.Yield;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The counts of triggers, with a fake launcher whose search deletes its runs as a real one does.
 */
final class TriggerBenchmarkTest {
  private static final String LAUNCHER =
      """
      #!/bin/sh
      command=$1
      while [ $# -gt 0 ]; do
        case $1 in --replay) run=$2 ;; --seed) seed=$2 ;; --out) out=$2 ;; esac
        shift
      done
      if [ $command = run ]; then
        mkdir "$out/a"
        grep -q '"bug":"often"' "$run" && grep -q '"trial":1' "$run" && verdict=invalid code=1
        both='"verdict":"'${verdict:-valid}'"'
        echo '{'$both',"guarantees":[{"name":"durable",'$both'}]}' >"$out/a/verdict.json"
        exit ${code:-0}
      fi
      mkdir -p "$out/explore-1" && cd "$out/explore-1" && echo '{"format":1}' >trials.jsonl
      # Waits until the benchmark has a file open, or with ! until it has closed it.
      held() { ls -l /proc/$PPID/fd | grep -q "$PWD/$1"; }
      trial() {
        run=runs/kind/$1
        mkdir -p $run/nodes/n1 && echo '{"settings":{},"trial":'$1'}' >$run/run.json
        : >$run/assay.log && : >$run/nodes/n1/canaries
        until held $run/assay.log && held $run/nodes/n1; do :; done
        i=0; while [ $i -lt 20000 ]; do i=$((i + 1)); done
        printf "$4" >>$run/nodes/n1/canaries
        printf "12:00 INFO [t] ProgramClient: client program 7: ${5:-never}\\n" >>$run/assay.log
        # The next look at the run is complete once it has opened a later file.
        mkdir $run/nodes/n2 && : >$run/nodes/n2/canaries && until held $run/nodes/n2; do :; done
        rm -r $run
        echo '{"job":{'$2'},"folder":"'$run'",'$3'}' >>trials.jsonl
        while held $run; do :; done
      }
      valid='"status":"valid"'
      trial 1 '"purpose":"SWARM"' $valid 'often 1\\noften 2\\nunlisted 3\\n'
      trial 2 '"purpose":"NEWER"' $valid 'often 1\\n' 'canary seldom'
      trial 3 '"purpose":"SWARM"' $valid 'often 1\\n'
      trial 4 '"purpose":"REPLAY","finding":1' $valid 'seldom 1\\n'
      [ $seed = 1 ] || trial 5 '"purpose":"SWARM"' '"status":"invalid","anomaly":"durable:lost"' ''
      """;

  private static final String LIBRARY =
      """
      held-out: false
      setting: bug
      mutants:
        - {name: often, kind: log, rule: r, breaks: b, canary: true}
        - {name: seldom, kind: log, rule: r, breaks: b, canary: true, rare: true}
        - {name: never, kind: log, rule: r, breaks: b, canary: true, rare: true}
        - {name: unsynced, kind: sync, rule: r, breaks: b}
      """;

  @TempDir Path home;
  private final List<String> progress = new ArrayList<>();

  /** Creating a cgroup may need root. */
  private static void requireCgroups() throws IOException {
    try {
      new ProcessorUse().close();
    } catch (EnvironmentException refused) {
      assumeTrue(System.getenv("ASSAY_REQUIRE_HOSTS") != null, refused.getMessage());
    }
  }

  private TriggerBenchmark benchmark(String library, Integer... seeds)
      throws IOException, InterruptedException {
    Path launcher = Files.writeString(home.resolve("assay"), LAUNCHER);
    assertThat(launcher.toFile().setExecutable(true)).isTrue();
    Path folder = Files.createDirectories(home.resolve("tiny"));
    Files.writeString(folder.resolve("assay.yaml"), "name: tiny\n");
    Files.writeString(folder.resolve("mutants.yaml"), library);
    return new TriggerBenchmark(
        List.of(MeasuredAssay.at(launcher, "new")),
        List.of(Mutant.readLibrary(folder)),
        List.of(seeds),
        home.resolve("triggers.jsonl"),
        home.resolve("out"),
        false);
  }

  private void measure(TriggerBenchmark benchmark, boolean replays)
      throws IOException, InterruptedException {
    requireCgroups();
    progress.clear();
    Trials trials = new Trials(1, Trials.UNLIMITED);
    benchmark.measure(
        new MutantBuilder(home.resolve("work"), trials, progress::add), false, replays);
  }

  private static String table(TriggerBenchmark benchmark) {
    return new TriggerTable(benchmark, false).text().replaceAll(" +", " ");
  }

  /** Stores a search that took two minutes. */
  private void store(TriggerBenchmark benchmark, int seed, Map<String, Integer> triggered) {
    String hash = benchmark.libraries().getFirst().getLast().hash();
    var yields = new TreeMap<>(Map.of("SWARM", new Yield(9, 120_000, new TreeMap<>(triggered))));
    new TriggerCounts("new", "tiny", seed, "c", hash, yields, new TreeSet<>(), null, null)
        .store(benchmark.file());
  }

  @Test
  void eachTrialWithATriggerInANodeOrAClientCountsOnceAlthoughItsRunIsDeleted()
      throws IOException, InterruptedException {
    TriggerBenchmark benchmark = benchmark(LIBRARY, 1);
    assertThat(benchmark.verdict(false)).isEqualTo(Verdict.UNKNOWN);
    measure(benchmark, false);
    TriggerCounts counts = benchmark.counts().getFirst();
    assertThat(counts.total().trials()).isEqualTo(4);
    assertThat(counts.total().triggered()).isEqualTo(Map.of("often", 3, "seldom", 1));
    assertThat(counts.firstMillis()).containsOnlyKeys("often", "seldom");
    assertThat(counts.generators().values()).allMatch(each -> each.cpuMillis() > 0);
    assertThat(table(benchmark)).contains("| new, by generator | NEWER | chains | replays |");
    assertThat(benchmark.verdict(false)).isEqualTo(Verdict.VALID);
    assertThat(benchmark.verdict(true)).isEqualTo(Verdict.UNKNOWN);

    measure(benchmark, true);
    assertThat(progress).containsExactly("new/tiny/triggers-1: replayed");
    assertThat(benchmark.counts().getFirst().replays())
        .isEqualTo(Map.of("often", new Replays(2, 1), "seldom", new Replays(1, 0)));
    assertThat(table(benchmark)).endsWith("| 1 of 3 |");
    assertThat(benchmark.verdict(true)).isEqualTo(Verdict.VALID);
  }

  @Test
  void aCurveCountsEachBugFromItsFirstTriggerAndOnlyAsFarAsItsSearchWent()
      throws IOException, InterruptedException {
    TriggerBenchmark usual = benchmark(LIBRARY, 1);
    var curves =
        new TriggerBenchmark(
            usual.builds(), usual.libraries(), usual.seeds(), usual.file(), usual.out(), true);
    String hash = usual.libraries().getFirst().getLast().hash();
    var yields = new TreeMap<>(Map.of("SWARM", new Yield(9, 700_000, new TreeMap<>())));
    var first = new TreeMap<>(Map.of("often", 5_000L, "seldom", 200_000L));
    new TriggerCounts("new", "tiny", 1, "c", hash, yields, new TreeSet<>(), null, first)
        .store(usual.file());
    assertThat(table(curves))
        .endsWith("| 1 | 1 | 2 | not measured | not measured | not measured | 3 |");
  }

  @Test
  void aViolationOnTheCorrectServerIsAnAlarm() throws IOException, InterruptedException {
    TriggerBenchmark benchmark = benchmark(LIBRARY, 2);
    measure(benchmark, false);
    assertThat(benchmark.verdict(false)).isEqualTo(Verdict.INVALID);
    assertThat(table(benchmark)).endsWith("(new, tiny, seed 2): durable:lost");
  }

  @Test
  void theSummaryCountsOnlyRareBugsAndHalfATrialForOneThatWasNeverTriggered()
      throws IOException, InterruptedException {
    TriggerBenchmark benchmark = benchmark(LIBRARY, 1, 2);
    store(benchmark, 1, Map.of("often", 9, "seldom", 8));
    assertThat(table(benchmark))
        .endsWith("| 2 not held out | 1.000 | not measured | not measured |");
    store(benchmark, 2, Map.of());
    assertThat(table(benchmark))
        .contains("| tiny/seldom (rare) | 4.00 (8) | 0 |")
        .doesNotContain("unsynced")
        .endsWith("| 2 not held out | 1.000 | 0.250 | 0.500 |");
  }

  @Test
  void aHeldOutServerShowsOnlyItsSummary() throws IOException, InterruptedException {
    TriggerBenchmark benchmark = benchmark(LIBRARY.replace("false", "true"), 1);
    store(benchmark, 1, Map.of("seldom", 8));
    assertThat(table(benchmark))
        .doesNotContain("seldom", "chains")
        .endsWith("2 held out | 1.000 |");
    assertThat(new TriggerTable(benchmark, true).text()).contains("seldom", "chains");
  }

  @Test
  void aCanaryMayNotReplaceLinesAndOnlyAMutantWithOneIsRare() {
    assertThatThrownBy(() -> benchmark(LIBRARY.replace("b}", "b, rare: true}")))
        .hasMessageContaining("a rare mutant needs a canary");
    String edit = "[{file: a, line: 1, lines: 1, with: x}]";
    String library =
        "held-out: false\nfiles: {a: b}\nmutants:\n- {name: a, kind: log, rule: r, breaks: b,"
            + " edits: %s, canary: %s}".formatted(edit, edit);
    assertThatThrownBy(() -> benchmark(library)).hasMessageContaining("lines");
  }
}
