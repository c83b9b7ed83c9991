package dev.assay.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.assay.checker.history.History;
import dev.assay.checker.situation.RunSample;
import dev.assay.checker.situation.Situation;
import dev.assay.checker.verdict.Guarantee;
import dev.assay.cli.MatrixService.Result;
import dev.assay.engine.RunResult;
import dev.assay.history.fault.FaultKind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.JsonNode;

/** With its defaults, no command of Assay passes a service that makes a crude mistake. */
@Tag("runs")
final class MatrixMistakesIT {
  private static final String LOST = "lost-write|stale-read|missing-at-end|revived-key";

  /** In place of an anomaly: the mistake leaves its guarantee unknown. */
  private static final String UNKNOWN = "unknown";

  private static final List<Mistake> MISTAKES =
      List.of(
          new Mistake("no-replication", "register", "linearizable", ".*"),
          new Mistake("no-replication", "lock", "mutual-exclusion", "two-holders"),
          new Mistake("no-replication", "election", "one-leader", ".*"),
          new Mistake("no-replication", "semaphore", "permits", "too-many-holders"),
          new Mistake("no-replication", "unique-ids", "unique-ids", ".*"),
          new Mistake("no-quorum", "set", "durable", ".*", "partition-leader"),
          new Mistake("no-sync", "set", "durable", ".*", "power-loss"),
          new Mistake("no-recovery", "append", "append", ".*"),
          new Mistake("no-failover", "counter", "progress", ".*"),
          new Mistake("no-deduplication", "queue", "queue", ".*"),
          new Mistake("no-rollback", "bank", "atomic", ".*"),
          new Mistake("wrong-assertion", "set", "assertions", "no node restarts"),
          new Mistake("stale-reads", "register", "linearizable", LOST),
          new Mistake("deposed-leader", "register", "linearizable", LOST, "partition-leader"),
          new Mistake("frozen-watch", "cache", "cache", "frozen"),
          new Mistake("no-renewal", "lock", "lease-kept", "lease-lost"),
          new Mistake("no-expiry", "lock", "lock-granted", "no-grant", "client-kill"),
          new Mistake("no-expiry", "discovery", "discovery", "not-removed", "client-kill"),
          new Mistake("deposed-holder", "lock", "mutual-exclusion", "two-holders", "client-cut"),
          new Mistake("deposed-holder", "election", "one-leader", "two-leaders", "client-cut"),
          new Mistake("exits-in-hold", "lock", "lease-kept", UNKNOWN),
          new Mistake("hangs-in-hold", "lock", "lease-kept", UNKNOWN));

  /** A search that has found nothing in this many trials has missed the mistake. */
  private static final int MOST_TRIALS = 100;

  @AutoClose private static MatrixService service;

  /**
   * A value of the service's setting {@code mistake}.
   *
   * @param job the only one that the client offers, which keeps suites and searches short
   * @param anomaly a pattern for the violation of the guarantee
   * @param fault the kind that exposes it, if a plain run may lack the time for that
   */
  record Mistake(String name, String job, String guarantee, String anomaly, String fault) {
    Mistake(String name, String job, String guarantee, String anomaly) {
      this(name, job, guarantee, anomaly, "");
    }

    String options() {
      return " --set mistake=%s --set job=%s".formatted(name, job);
    }

    boolean showsIn(List<JsonNode> guarantees) {
      return guarantees.stream()
          .filter(it -> it.path("name").asString().equals(guarantee))
          .anyMatch(it ->
              anomaly.equals(UNKNOWN)
                  ? it.path("verdict").asString().equals(UNKNOWN)
                  : it.path("verdict").asString().equals("invalid")
                      && it.path("anomaly").asString().matches(anomaly));
    }

    boolean explains(String violation) {
      return violation.matches("%s: (%s)".formatted(guarantee, anomaly));
    }
  }

  record Case(String command, Mistake mistake) {
    @Override
    public String toString() {
      return command + mistake.options();
    }
  }

  @BeforeAll
  static void build(@TempDir Path folder) throws Exception {
    service = new MatrixService(folder);
  }

  private static List<Case> cases() {
    return MISTAKES.stream()
        .flatMap(it -> Stream.of("run", "suite", "explore").map(command -> new Case(command, it)))
        .toList();
  }

  static List<Case> all() {
    return MatrixService.selected(cases());
  }

  static List<Case> sample() {
    return MatrixService.sample(cases(), 1);
  }

  @Test
  void everyMistakeOfTheServiceHasARow() throws Exception {
    String description = Files.readString(MatrixService.SOURCES.resolve("assay.yaml"));
    assertThat(Pattern.compile("(?m)^    - (?!none)(\\S+)").matcher(description).results())
        .extracting(it -> it.group(1))
        .hasSameElementsAs(MISTAKES.stream().map(Mistake::name).toList());
  }

  @ParameterizedTest
  @MethodSource("sample")
  void aSampleOfTheMistakesDoesNotPass(Case each) throws Exception {
    noMistakePasses(each);
  }

  @Tag("slow")
  @Execution(ExecutionMode.CONCURRENT)
  @ParameterizedTest
  @MethodSource("all")
  void noMistakePasses(Case each) throws Exception {
    switch (each.command) {
      case "run" -> run(each.mistake);
      case "suite" -> suite(each.mistake);
      default -> explore(each.mistake);
    }
  }

  /** One run cannot inject every fault, but must then say what it has not tested. */
  private static void run(Mistake mistake) throws Exception {
    Result run = service.run("--workload " + mistake.job + mistake.options(), "");
    assertThat(run.exitCode()).as(run.text()).isBetween(0, 2);
    if (run.exitCode() == 0 && !namesAsUntested(run, mistake.fault)) {
      assertThat(run.guarantees())
          .as(run.text())
          .filteredOn(it -> it.path("name").asString().equals(mistake.guarantee))
          .anyMatch(it -> it.path("reason").asString().contains(Guarantee.NOT_TESTED));
    }
  }

  /** The output only counts the kinds that merely did not fit. A holder's faults always fit. */
  private static boolean namesAsUntested(Result run, String fault) throws IOException {
    if (fault.isEmpty() || FaultKind.named(fault).hitsClient()) {
      return false;
    }
    RunSample sample = RunSample.of(History.read(run.run().resolve("history.jsonl")).entries());
    return sample.missed().stream().anyMatch(it -> it.fault().equals(Situation.faultOf(fault)))
        || run.json("verdict.json")
            .at("/faults/unavailable")
            .valueStream()
            .filter(it -> it.path("fault").asString().equals(fault))
            .anyMatch(it -> !it.path("why").asString().startsWith(RunResult.NO_TIME));
  }

  private static void suite(Mistake mistake) throws Exception {
    Result suite = service.suite(mistake.options(), it -> mistake.showsIn(it.guarantees()));
    assertThat(suite.exitCode()).as(suite.text()).isNotZero();
    assertThat(mistake.showsIn(suite.guarantees())).as(suite.text()).isTrue();
  }

  private static void explore(Mistake mistake) throws Exception {
    Result search =
        service.explore(
            mistake.options(), "", it -> it.trials().size() >= MOST_TRIALS || found(it, mistake));
    assertThat(found(search, mistake)).as(search.text()).isTrue();
  }

  /** The journal has the anomalies, and only a trial's own files have an unknown guarantee. */
  private static boolean found(Result search, Mistake mistake) throws IOException {
    Result runs = new Result(0, search.search().resolve("runs"), "");
    return mistake.showsIn(runs.guarantees())
        || search.trials().stream().anyMatch(it -> mistake.explains(it.path("anomaly").asString()));
  }
}
