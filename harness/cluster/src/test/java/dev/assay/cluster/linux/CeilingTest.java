package dev.assay.cluster.linux;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.assay.core.proc.ProcessTable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class CeilingTest {
  @TempDir private Path root;

  @Test
  void aLimitOfTheHarnessOrOfAnAncestorIsNoticed() throws IOException {
    Path own = Files.createDirectories(root.resolve("slice/scope"));
    Map<String, Long> least = Map.of("cpu.max", Long.MAX_VALUE, "pids.max", 3_000L);
    Files.writeString(root.resolve("pids.max"), "10\n");
    Files.writeString(own.resolve("cpu.max"), "max 100000\n");
    Files.writeString(own.resolve("pids.max"), "10813\n");
    assertThat(Ceiling.isLimited(root, own, least)).isFalse();
    Files.writeString(root.resolve("slice/cpu.max"), "50000 100000\n");
    assertThat(Ceiling.isLimited(root, own, least)).isTrue();
  }

  @Test
  void onlyTheCgroupsOfADeadHarnessAreRemoved() {
    String harness = ProcessHandle.current().pid() + "-";
    String live = harness + ProcessTable.ownStartTicks() + "-ceiling";
    Optional<Ceiling> ofLive = Ceiling.create(live, "n1", 10, OptionalLong.empty(), false);
    assumeTrue(ofLive.isPresent(), "cannot create cgroups");
    try (Ceiling _ = ofLive.get();
        Ceiling _ =
            Ceiling.create(harness + "0-ceiling", "n1", 10, OptionalLong.empty(), false)
                .orElse(null)) {
      Ceiling.removeAbandoned();
      Path parent = Cgroup.root("").or(() -> Cgroup.root("pids")).orElseThrow();
      assertThat(parent.resolve("assay.bounds-" + live + "-n1")).exists();
      assertThat(parent.resolve("assay.bounds-" + harness + "0-ceiling-n1")).doesNotExist();
    }
  }
}
