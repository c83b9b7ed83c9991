package dev.assay.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.assay.output.ExitCode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * One run in each hosting, in which a fault of each of its families must be proven. {@code
 * SshHostsIT} and {@code EndpointsIT} do the same for hosts and for a running cluster.
 */
@Tag("runs")
@Execution(ExecutionMode.CONCURRENT)
@Order(2)
final class HostingsIT {
  private static final String EVERYWHERE = "partition-one pause clock-jump kill power-loss";

  /** The variables with which CI demands what a hosting needs. */
  private static final Map<String, List<String>> NEEDS =
      Map.of(
          "process", List.of("DISKS"),
          "namespace", List.of("DISKS", "NAMESPACES"),
          "docker", List.of("DISKS", "DOCKER"),
          "virtual", List.of("NAMESPACES"));

  @TempDir private Path folder;

  @ParameterizedTest
  @CsvSource({
    "docker, cpu membership",
    "namespace, cpu membership",
    "process, cpu membership",
    "virtual, upgrade"
  })
  void theReferenceServerIsValidUnderAFaultOfEachFamily(String hosting, String own)
      throws Exception {
    List<String> faults = List.of((EVERYWHERE + " " + own).split(" ", -1));
    StringBuilder schedule = new StringBuilder();
    for (int at = 0; at < faults.size(); at++) {
      schedule.append("%s %d 100 roles=n3\n".formatted(faults.get(at), 500 + 200 * at));
    }
    Files.writeString(folder.resolve("faults"), schedule);
    String command =
        "run --schedule faults --rate 50 --concurrency 3 --seed 1 --cluster " + hosting;
    AssayProcess run = AssayProcess.run(folder, command.split(" ", -1));
    boolean required =
        NEEDS.getOrDefault(hosting, List.of()).stream()
            .allMatch(each -> System.getenv("ASSAY_REQUIRE_" + each) != null);
    assumeTrue(required || run.exitCode() != ExitCode.ENVIRONMENT, run.err());
    assertThat(run.exitCode()).as(run.out() + run.err()).isZero();
    assertThat(run.out()).contains("proven (" + String.join(", ", new TreeSet<>(faults)) + ")");
  }
}
