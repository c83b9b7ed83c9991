package dev.assay.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.assay.cluster.linux.Program;
import dev.assay.cluster.process.Sandbox;
import dev.assay.engine.backend.Backends;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Does what docs/guides/raft-library.md says, on a copy of {@code examples/raft-library} alone. */
@Execution(ExecutionMode.CONCURRENT)
final class RaftLibraryPageIT {
  private static final String PAGE = "docs/guides/raft-library.md";
  private static final Path EXAMPLE =
      SourceTree.ofProject().root().resolve("examples/raft-library");
  private static final Path LIBRARIES = Path.of("/usr/share/gocode/src/github.com/hashicorp");

  @TempDir private Path folder;

  @Test
  void thePageQuotesTheDescription() throws IOException {
    assertThat(EXAMPLE.resolve("assay.yaml")).content().contains(DocPage.of(PAGE).blocks("yaml"));
  }

  @Test
  @Tag("slow")
  void thePagesCommandsFindNothingAndAWrongDigestViolatesTheInvariants() throws Exception {
    assumeTrue(Program.isThere("go") && Program.isThere("python3"), "it needs go and python3");
    assumeTrue(
        Files.exists(LIBRARIES.resolve("raft")) && Files.exists(LIBRARIES.resolve("raft-boltdb")),
        "it needs Debian's packages of hashicorp/raft and raft-boltdb");
    assumeTrue(Sandbox.here().lack().isEmpty(), Sandbox.here().lack());
    assumeTrue(Backends.VIRTUAL.unavailable().isEmpty(), Backends.VIRTUAL.unavailable());
    var _ = Checkout.create(folder);
    Files.createSymbolicLink(
        Files.createDirectory(folder.resolve("examples")).resolve("raft-library"), EXAMPLE);
    String commands =
        DocPage.of(PAGE)
            .block("", "explore")
            .replace("cp -R", "cp -RH")
            .replace("/build", "/build --debian")
            // So short a search may test too little for a verdict, but it must find nothing.
            .replace("3m", "20s --cluster virtual --seed 1 || [ $? = 2 ]");
    Checkout.Said correct = Checkout.type(folder, commands, Map.of());
    assertThat(correct.exitCode()).as(correct.text()).isZero();
    assertThat(correct.text())
        .contains("proven (membership)")
        .containsPattern("installations? w\\w+ recognised")
        .doesNotContain("after-start");

    assertThatTryReportsAWrongOrderAndAWrongCounter();

    String withABug =
        """
        sed -i 's/m.Digest, entry.Index/m.Digest+uint64(time.Now().UnixNano()), entry.Index/' \\
          my-raft/server.go
        my-raft/build --debian
        ./assay run --file my-raft/assay.yaml --cluster virtual --faults none --time-limit 3s \\
          --rate 5 --seed 1
        """;
    Checkout.Said wrong = Checkout.type(folder, withABug, Map.of());
    assertThat(wrong.exitCode()).as(wrong.text()).isEqualTo(1);
    assertThat(wrong.text()).contains("invariants", "digest");
  }

  /** This join needs the new node, and the counter of snapshots is stuck. */
  private void assertThatTryReportsAWrongOrderAndAWrongCounter() throws Exception {
    String variant =
        Files.readString(EXAMPLE.resolve("assay.yaml"))
            .replaceAll("actions:\n(  .*\n)+|snapshot-log: .*\n", "")
            .replace("join: exec", "join: bash ask {{member.address}} leads && exec")
            .replace("hooks:\n", "hooks:\n  state: echo snapshots_installed=0\n")
            .replaceAll("  invariants:\n(    .*\n)+", "");
    Files.writeString(folder.resolve("my-raft/variant.yaml"), variant);
    String tried =
        Checkout.type(folder, "./assay try --file my-raft/variant.yaml --cluster virtual", Map.of())
            .text();
    assertThat(tried).contains("after-start: true", "correct snapshots_installed");
  }
}
