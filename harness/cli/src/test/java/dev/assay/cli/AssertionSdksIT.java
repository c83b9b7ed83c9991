package dev.assay.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.assay.cluster.linux.Program;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Assertions that Antithesis' own SDKs write. */
@Tag("release")
final class AssertionSdksIT {
  /** Where Debian's package puts the Go SDK, unless {@code GOPATH} names another tree. */
  private static final String GO_PATH = System.getenv().getOrDefault("GOPATH", "/usr/share/gocode");

  @TempDir private Path folder;

  @ParameterizedTest
  @ValueSource(strings = {"namespace", "virtual"})
  void theGoSdk(String cluster) throws IOException, InterruptedException {
    assumeTrue(
        Program.isThere("go")
            && Files.isDirectory(Path.of(GO_PATH, "src/github.com/antithesishq/antithesis-sdk-go")),
        "it needs go, and golang-github-antithesishq-antithesis-sdk-go-dev in GOPATH");
    assumeTrue(
        Program.run("", List.of("go", "version")).matches("(?s).* go1\\.[2-9]\\d.*"),
        "the SDK needs Go 1.20 or later");
    AssertingServer server = AssertingServer.in(folder, "$ASSAY_HERE/asserting");
    Files.copy(AssertingServer.resource("main.go"), server.here().resolve("main.go"));
    Map<String, String> variables =
        Map.of("GOPATH", GO_PATH, "GO111MODULE", "off", "CGO_ENABLED", "0");
    Checkout.Said built = Checkout.type(server.here(), "go build -o asserting main.go", variables);
    assertThat(built.exitCode()).as(built.text()).isZero();
    assertThat(passesAndFails(server, cluster)).contains("main.go:12, in main");
  }

  @ParameterizedTest
  @ValueSource(strings = {"namespace", "virtual"})
  void theJavaSdk(String cluster) throws IOException, InterruptedException {
    Path bin = Path.of(System.getProperty("java.home"), "bin");
    AssertingServer server =
        AssertingServer.in(folder, bin + "/java -cp \"$ASSAY_HERE:$ASSAY_HERE/lib/*\" Asserting");
    Files.copy(AssertingServer.resource("sdk.pom"), server.here().resolve("pom.xml"));
    Files.copy(
        AssertingServer.resource("Asserting.java.txt"), server.here().resolve("Asserting.java"));
    Checkout.Said fetched =
        Checkout.type(
            server.here(),
            "mvn -B -q dependency:copy-dependencies -DoutputDirectory=lib",
            Map.of());
    assumeTrue(fetched.exitCode() == 0, "it needs com.antithesis:sdk from Maven Central");
    Checkout.Said built =
        Checkout.type(server.here(), bin + "/javac -cp 'lib/*' Asserting.java", Map.of());
    assertThat(built.exitCode()).as(built.text()).isZero();
    assertThat(passesAndFails(server, cluster)).doesNotContain("Source:");
  }

  /** Returns the output of the run that fails. */
  private static String passesAndFails(AssertingServer server, String cluster)
      throws IOException, InterruptedException {
    AssayProcess passed = server.run(cluster, "correct");
    assertThat(passed.exitCode()).as(passed.out() + passed.err()).isZero();
    assertThat(passed.out()).containsPattern("assertions +valid .*1 held.*reached: 1 of 1\\.\\n");
    AssayProcess failed = server.run(cluster, "forgets");
    assertThat(failed.exitCode()).as(failed.out() + failed.err()).isEqualTo(1);
    assertThat(failed.out())
        .contains("Node n2 failed the assertion “the vote survives a restart”")
        .contains("Details: {\"start\":\"restarted\"}");
    return failed.out();
  }
}
