package dev.assay.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.assay.cluster.linux.Program;
import dev.assay.output.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The commands of docs/reference/clients.md, and of what {@code assay init} writes, as they stand
 * there.
 */
@Tag("release")
class OwnServerPagesIT {
  @TempDir Path folder;
  private Checkout checkout = new Checkout(Path.of(""));

  /** Wherever a checkout is: its name is no part of a command, but a word in it. */
  @BeforeEach
  void checkOut() throws IOException {
    checkout = Checkout.create(folder.toRealPath().resolve("Bob's & Alice's $HOME"));
  }

  /** Nobody knows what listens on the port that a page names. */
  private static Checkout.Said typed(Path where, String commands)
      throws IOException, InterruptedException {
    String port = Integer.toString(AssayProcess.freePort());
    return Checkout.type(where, commands.replace("8080", port), Map.of());
  }

  private static void assertValid(Checkout.Said said) {
    assertThat(said.exitCode()).as(said.text()).isZero();
    assertThat(said.text())
        .containsPattern("valid: (All \\d+ keys are|The history is) linearizable");
  }

  @Test
  void aClientProgramCanBeTestedAsDocumented() throws Exception {
    assumeTrue(Program.isThere("python3"), "python3 is not installed");
    DocPage page = DocPage.of("docs/reference/clients.md");
    assertValid(typed(checkout.folder(), page.block("", "--endpoints")));
    Checkout.Said store = typed(checkout.folder(), page.block("", "--server"));
    assertThat(store.exitCode()).as(store.text()).isZero();
    assertThat(store.text()).containsPattern("mutual-exclusion +valid");
  }

  @Test
  void theFilesFromInitWorkOutsideTheCheckout() throws Exception {
    Path elsewhere = Files.createDirectories(folder.resolve("else where"));
    Checkout.Said init = Checkout.type(elsewhere, "\"$ASSAY\" init own", assay());
    assertThat(init.exitCode()).as(init.text()).isZero();
    Path own = elsewhere.resolve("own");
    DocPage readme = new DocPage(Files.readString(own.resolve("README.md")));
    assertValid(typed(own, readme.block("", "sh build.sh")));
    String bugs = readme.block("", "bug=stale");
    Checkout.Said stale = typed(own, bugs.lines().findFirst().orElseThrow());
    assertThat(stale.exitCode()).as(stale.text()).isEqualTo(ExitCode.INVALID);
    if (Program.isThere("python3")) {
      assertValid(typed(own, readme.block("", "client.py")));
    }
  }

  private Map<String, String> assay() {
    return Map.of("ASSAY", checkout.folder().resolve("assay").toString());
  }
}
