package dev.assay.junit;

import static org.assertj.core.api.Assertions.assertThat;

import dev.assay.checker.verdict.Verdict;
import dev.assay.plugin.OwnServer;
import dev.assay.plugin.description.Description;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.platform.engine.TestExecutionResult.Status;
import org.opentest4j.AssertionFailedError;
import org.opentest4j.TestAbortedException;
import own.HttpRegisters;

/** Attributes and verdicts, on virtual time. */
final class AssayTestTest {
  private static final String TAKING_THE_RUN = "(dev.assay.junit.AssayRun)";

  /** Run by the tests below, and by nobody else. */
  static final class Examples {
    @AssayTest(cluster = "sim", faults = "none", timeLimit = "2s", seeds = 7)
    void holds(AssayRun run) throws IOException {
      assertThat(run.judgement().verdict()).isEqualTo(Verdict.VALID);
      assertThat(run.spec().seed()).isEqualTo(7);
      assertThat(run.history()).hasSizeGreaterThan(10);
      assertThat(run.report()).startsWith(Path.of("target/assay")).isRegularFile();
      assertThat(run.folder()).isDirectory();
    }

    @AssayTest(cluster = "sim", faults = "none", timeLimit = "2s", seeds = 7)
    void inspectsTheRun(AssayRun run) {
      assertThat(run.spec().workload()).isEqualTo("no such workload");
    }

    @AssayTest(
        cluster = "sim",
        faults = "none",
        timeLimit = "2s",
        seeds = {1, 2, 3})
    void severalSeeds() {}

    @AssayTest(cluster = "sim", faults = "none", timeLimit = "2s", runs = 2)
    void freshSeeds() {}

    @AssayTest(cluster = "sim", bug = "reply-before-commit", seeds = 1)
    void aBug(AssayRun run) {
      assertThat(run).as("this is not reached").isNull();
    }

    @AssayTest(cluster = "sim", faults = "kill", timeLimit = "1ms", seeds = 7)
    void tooShort() {}

    @AssayTest(
        cluster = "sim",
        faults = "kill",
        timeLimit = "1ms",
        seeds = 7,
        unknown = WhenUnknown.ABORT)
    void tooShortAndSkipped() {}

    @AssayTest(client = String.class)
    void aClientWithoutASystem() {}

    @AssayTest(system = "zookeeper", client = String.class, claims = "never")
    void aClaimWithoutAValue() {}

    @AssayTest(cluster = "sim", claims = "handover=1s")
    void aClaimWithoutAClient() {}
  }

  @Test
  @Tag("runs")
  void aValidRunIsATestThatHasPassedOnceItsMethodHas() {
    assertThat(Ran.method(Examples.class, "holds" + TAKING_THE_RUN).passed()).isEqualTo(1);
    Ran further = Ran.method(Examples.class, "inspectsTheRun" + TAKING_THE_RUN);
    assertThat(further.status()).isEqualTo(Status.FAILED);
    assertThat(further.message()).contains("no such workload");
  }

  @Test
  @Tag("runs")
  void eachSeedIsATestOfItsName() {
    Ran ran = Ran.method(Examples.class, "severalSeeds");
    assertThat(ran.names()).containsExactly("[1] seed 1", "[2] seed 2", "[3] seed 3");
    assertThat(ran.passed()).isEqualTo(3);
  }

  @Test
  @Tag("slow")
  void freshSeedsAreDrawnAndReported() {
    Ran ran = Ran.method(Examples.class, "freshSeeds");
    assertThat(ran.names()).hasSize(2).allMatch(name -> name.matches("\\[\\d] seed \\d+"));
    assertThat(ran.passed()).isEqualTo(2);
    assertThat(Ran.method(Examples.class, "freshSeeds").names())
        .doesNotContainAnyElementsOf(ran.names());
  }

  @Test
  @Tag("runs")
  void aPropertyRepeatsWithOtherSeeds() {
    Map<String, String> seeds = Map.of("assay.seeds", "11, 12");
    assertThat(Ran.method(Examples.class, "severalSeeds", seeds).names())
        .containsExactly("[1] seed 11", "[2] seed 12");
    assertThat(Ran.method(Examples.class, "severalSeeds", Map.of("assay.seeds", "x")).message())
        .contains("assay.seeds must be a list of numbers, not x");
  }

  @Test
  @Tag("runs")
  void theCounterexampleIsTheMessage() {
    Ran ran = Ran.method(Examples.class, "aBug" + TAKING_THE_RUN);
    assertThat(ran.status()).isEqualTo(Status.FAILED);
    assertThat(ran.thrown()).isInstanceOf(AssertionFailedError.class);
    assertThat(ran.message())
        .startsWith("INVALID: ")
        .contains(
            "  the seeded bug reply-before-commit is enabled",
            "\n      ",
            "\n  seed:   1",
            "\n  faults: ",
            "\n  again:  mvn test -Dtest='" + Examples.class.getName() + "#aBug' -Dassay.seeds=1",
            "\n  or:     ./assay run --cluster sim");
    Matcher report = Pattern.compile("  report: (\\S+)").matcher(ran.message());
    assertThat(report.find()).isTrue();
    Path file = Path.of(report.group(1));
    assertThat(file).isAbsolute();
    assertThat(Files.exists(file)).isTrue();
  }

  @Test
  void theMistakesOfATestWithAClientAreNamed() {
    Map.of(
            "aClientWithoutASystem",
            "client needs system",
            "aClaimWithoutAValue",
            "must be key=value, not never",
            "aClaimWithoutAClient",
            "claims needs client")
        .forEach((method, advice) ->
            assertThat(Ran.method(Examples.class, method).message()).contains(advice));
  }

  @Test
  void theDescriptionOfAClientKeepsTextAsTextAndHasNoValuesOfSettings(@TempDir Path folder)
      throws IOException {
    var application =
        new Application(
            "etcd",
            AssayTestTest.class,
            "",
            List.of("recovery=9s"),
            List.of("token=it's secret", "etcd.a=b"));
    assertThat(application.description())
        .contains("name: assay-test-test", "'token': ''")
        .doesNotContain("secret", "etcd.a");
    assertThat(
            Description.read(
                    Files.writeString(folder.resolve("assay.yaml"), application.description()))
                .isStock())
        .isTrue();
  }

  @Test
  void anUnknownVerdictDoesNotPass() {
    Ran ran = Ran.method(Examples.class, "tooShort");
    assertThat(ran.status()).isEqualTo(Status.FAILED);
    assertThat(ran.message())
        .startsWith("unknown (the check was inconclusive): ")
        .contains("\n  exercised\n", "\n  seed:   7", "\n  report: ");
    Ran skipped = Ran.method(Examples.class, "tooShortAndSkipped");
    assertThat(skipped.status()).isEqualTo(Status.ABORTED);
    assertThat(skipped.thrown()).isInstanceOf(TestAbortedException.class);
    assertThat(skipped.message()).startsWith("unknown (the check was inconclusive): ");
  }

  /** Not to be carried out. */
  static final class Wrong {
    @AssayTest(
        cluster = "sim",
        workload = "nonsense",
        seeds = {1, 2, 3})
    void workload() {}

    @AssayTest(cluster = "sim", timeLimit = "soon")
    void timeLimit() {}

    @AssayTest(cluster = "sim", runs = 0)
    void runs() {}

    @AssayTest(cluster = "sim", nodes = 12)
    void nodes() {}

    @AssayTest(cluster = "sim", settings = "latencyMicros")
    void settings() {}

    @AssayTest(server = HttpRegisters.class, cluster = "sim")
    void simulatedServer() {}

    @AssayTest(server = HttpRegisters.class, system = "zookeeper")
    void twoSystems() {}

    @AssayTest(server = HttpRegisters.class, workload = "set")
    void notServed() {}

    @AssayTest(cluster = "sim", lease = "2s")
    void leaseOfBuiltIn() {}

    @AssayTest(server = HttpRegisters.class, lease = "10ms")
    void shortLease() {}

    @AssayTest(server = Unmade.class)
    void unmade() {}

    @AssayTest(system = "zookeeper")
    void noDistribution() {}
  }

  /** Has no constructor that can be called. */
  abstract static class Unmade implements OwnServer {}

  private static void assertWrong(String method, String message) {
    Ran ran = Ran.method(Wrong.class, method);
    assertThat(ran.names()).isEmpty();
    assertThat(ran.status()).isEqualTo(Status.FAILED);
    assertThat(ran.message()).startsWith("@AssayTest Wrong." + method + ": ").contains(message);
  }

  @Test
  void aConfigurationErrorIsReportedOnceBeforeAnyRun() {
    assertWrong("workload", "unknown workload nonsense; expected one of: frozen, access, append");
    assertWrong("timeLimit", "'soon' is not a duration");
    assertWrong("runs", "runs must be between 1 and 1000, not 0");
    assertWrong("nodes", "--nodes must be between 1 and 9, not 12");
    assertWrong("settings", "a setting must be key=value, not latencyMicros");
    assertWrong("simulatedServer", "http-registers runs only as local processes");
    assertWrong("twoSystems", "@AssayTest takes either server or system");
    assertWrong("notServed", "supported workloads: frozen, register, register-local");
    assertWrong("leaseOfBuiltIn", "lease needs server");
    assertWrong("shortLease", "a lease must last from 100 ms to 5 minutes");
    assertWrong("unmade", "Unmade needs an accessible constructor without parameters");
    assertWrong("noDistribution", "set ASSAY_HOME (or -Dassay.home) to an unpacked release");
  }

  /** Takes the run before there is one. */
  static final class Early {
    @BeforeEach
    void before(AssayRun run) {
      assertThat(run).isNotNull();
    }

    @AssayTest(cluster = "sim", faults = "none", timeLimit = "2s")
    void holds() {}
  }

  @Test
  void beforeTheTestThereIsNoRun() {
    assertThat(Ran.method(Early.class, "holds").message()).contains("the run is not available yet");
  }
}
