package dev.assay.junit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.assay.checker.lease.LeaseClaims;
import dev.assay.cluster.EnvironmentException;
import dev.assay.cluster.docker.ContainerEngine;
import dev.assay.cluster.linux.Program;
import dev.assay.cluster.process.Sandbox;
import dev.assay.plugin.Node;
import dev.assay.plugin.OwnClient;
import dev.assay.plugin.OwnServer;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.platform.engine.TestExecutionResult.Status;
import org.opentest4j.TestAbortedException;
import own.HttpRegisters;

/** On real processes: the server of the example, from this class path, and the reference server. */
@Tag("runs")
final class AssayTestIT {
  private static final String ENGINE = "DOCKER_HOST";

  /** Run by the tests below, and by nobody else. */
  static final class Examples {
    @AssayTest(
        server = HttpRegisters.class,
        nodes = 1,
        faults = {"kill", "isolate-clients"},
        timeLimit = "5s",
        seeds = 7)
    void isGood(AssayRun run) {
      assertThat(run.judgement().kindsProven()).containsExactly("isolate-clients", "kill");
    }

    @AssayTest(
        server = HttpRegisters.class,
        nodes = 1,
        faults = "none",
        timeLimit = "3s",
        seeds = 7,
        settings = "bug=stale")
    void isStale() {}

    @AssayTest(
        server = HttpRegisters.class,
        workload = "frozen",
        nodes = 1,
        faults = "none",
        timeLimit = "1s",
        seeds = 7)
    void hasItsOwnWorkload() {}

    @AssayTest(
        file = "../../examples/described/assay.yaml",
        faults = "partition-one",
        timeLimit = "5s",
        seeds = 7,
        settings = "mode=weak")
    void isDescribed() {}

    @AssayTest(
        server = TrustedRegisters.class,
        lease = "500ms",
        nodes = 1,
        faults = "client-reset",
        timeLimit = "4s",
        seeds = 7)
    void hasALease(AssayRun run) throws IOException {
      assertThat(LeaseClaims.in(run.history()))
          .isEqualTo(new LeaseClaims(500, LeaseClaims.NEVER, true, true, false));
      assertThat(run.judgement().kindsProven()).containsExactly("client-reset");
    }

    @AssayTest(server = Mute.class, nodes = 1, faults = "none", timeLimit = "3s", seeds = 7)
    void isMute() {}

    @AssayTest(faults = "none", timeLimit = "3s", seeds = 7)
    void isTheReference() {}

    @AssayTest(cluster = "docker", faults = "none", timeLimit = "3s", seeds = 7)
    void isContained() {}

    @AssayTest(
        server = HttpRegisters.class,
        cluster = "docker",
        nodes = 1,
        faults = {"kill", "isolate-clients"},
        timeLimit = "5s",
        seeds = 7)
    void isGoodInAContainer(AssayRun run) {
      assertThat(run.judgement().kindsProven()).containsExactly("isolate-clients", "kill");
    }
  }

  /** Has every claim on leases, and a lease that the test overrides. */
  static final class TrustedRegisters extends ForwardingStore {
    @Override
    public Duration lease() {
      return Duration.ofMinutes(1);
    }

    @Override
    public Optional<Duration> lossNoticedWithin() {
      return Optional.empty();
    }

    @Override
    public boolean leaseUsesWallClock() {
      return true;
    }

    @Override
    public boolean subjectIsClient() {
      return true;
    }
  }

  @Test
  void theLeaseOfATestAndTheClaimsOfItsServerReachTheRun() {
    Ran ran = Ran.method(Examples.class, "hasALease(dev.assay.junit.AssayRun)");
    assertThat(ran.passed()).as(ran::toString).isEqualTo(1);
  }

  /** A program that ends at once. */
  static final class Mute implements OwnServer {
    @Override
    public String name() {
      return "mute";
    }

    @Override
    public List<String> command(Node node) {
      return List.of("false");
    }

    @Override
    public boolean ready(String address) {
      return false;
    }

    @Override
    public OwnClient open(String address) throws IOException {
      throw new IOException("nobody is there");
    }
  }

  @Test
  @Tag("slow")
  void aServerOfTheClassPathIsRunUnderFaults() {
    Ran ran = Ran.method(Examples.class, "isGood(dev.assay.junit.AssayRun)");
    assertThat(ran.ends()).isEmpty();
    assertThat(ran.passed()).isEqualTo(1);
  }

  @Test
  @Tag("slow")
  void aBugIsReportedWithTheCommandThatRepeatsTheTest() {
    Ran ran = Ran.method(Examples.class, "isStale");
    assertThat(ran.status()).isEqualTo(Status.FAILED);
    assertThat(ran.message())
        .startsWith("INVALID: Not linearizable")
        .contains("AssayTestIT$Examples#isStale' -Dassay.seeds=7")
        .doesNotContain("./assay run");
  }

  @Test
  @Tag("slow")
  void aDescriptionFileDefinesTheSystemUnderTest() {
    assumeTrue(
        Sandbox.here().lack().isEmpty() && Program.isThere("python3"),
        "needs namespaces and python3");
    Ran ran = Ran.method(Examples.class, "isDescribed");
    assertThat(ran.status()).isEqualTo(Status.FAILED);
    assertThat(ran.message()).contains("linearizable", "--file", "--concurrency 6");
  }

  @Test
  void aServerThatDoesNotStartIsAFailureAndNotSkipped() {
    Ran ran = Ran.method(Examples.class, "isMute");
    assertThat(ran.status()).isEqualTo(Status.FAILED);
    assertThat(ran.message()).contains("did not start");
  }

  @Test
  void aMissingPrerequisiteFailsTheTestUnlessTheBuildAsksForASkip() {
    String before = System.getProperty(ENGINE);
    System.setProperty(ENGINE, "unix:///nobody/is/here.sock");
    try {
      Ran ran = Ran.method(Examples.class, "isContained", Map.of("assay.require", "false"));
      assertThat(ran.status()).isEqualTo(Status.ABORTED);
      assertThat(ran.thrown()).isInstanceOf(TestAbortedException.class);
      Ran required = Ran.method(Examples.class, "isContained");
      assertThat(required.status()).isEqualTo(Status.FAILED);
      assertThat(required.message())
          .startsWith("missing prerequisite: " + ran.message())
          .endsWith("-Dassay.require=false skips such tests");
    } finally {
      if (before == null) {
        System.clearProperty(ENGINE);
      } else {
        System.setProperty(ENGINE, before);
      }
    }
  }

  private static void passesInContainers(String method) throws IOException {
    try (ContainerEngine _ = ContainerEngine.open()) {
      Ran ran = Ran.method(Examples.class, method);
      assertThat(ran.ends()).isEmpty();
      assertThat(ran.passed()).isEqualTo(1);
    } catch (EnvironmentException missing) {
      assumeTrue(false, String.valueOf(missing.getMessage()));
    }
  }

  @Test
  @Tag("slow")
  void aServerOfTheClassPathIsRunInAContainer() throws IOException {
    passesInContainers("isGoodInAContainer(dev.assay.junit.AssayRun)");
  }

  @Test
  @Tag("slow")
  void assaysOwnSystemsAreRunInContainers() throws IOException {
    passesInContainers("isContained");
  }

  @Test
  @Tag("slow")
  void aWorkloadIsFoundOnTheClassPath() {
    Ran ran = Ran.method(Examples.class, "hasItsOwnWorkload");
    assertThat(ran.ends()).isEmpty();
    assertThat(ran.passed()).isEqualTo(1);
  }

  @Test
  @Tag("slow")
  void assaysOwnSystemsAreFoundThroughTheVariable() {
    Ran ran = Ran.method(Examples.class, "isTheReference");
    assertThat(ran.ends()).isEmpty();
    assertThat(ran.passed()).isEqualTo(1);
  }
}
