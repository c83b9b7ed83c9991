package dev.assay.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.assay.report.history.ReportInput;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What ran is what the run says, and not what looks at it now. */
final class VersionsTest {
  @Test
  void theSystemVersionIsRecordedUnderItsName() {
    assertThat(Versions.with("etcd", "3.4.23")).containsEntry("etcd", "3.4.23").containsKey("java");
    assertThat(Versions.with("etcd", "")).doesNotContainKey("etcd");
  }

  @Test
  void theCommitComesFromAReleaseOrFromTheBuildOfACheckout(@TempDir Path home) throws IOException {
    assertThat(Versions.commitIn(home)).isEqualTo("unknown");
    Path dist = Files.createDirectories(home.resolve("target/dist"));
    Files.writeString(dist.resolve("COMMIT"), "0123456789ab-modified\n");
    assertThat(Versions.commitIn(home)).isEqualTo("0123456789ab-modified");
    assertThat(Versions.commitIn(dist)).isEqualTo("0123456789ab-modified");
  }

  @Test
  void aRunOfAnotherCommitAddsTheCheckerVersion() {
    Map<String, String> ran = Versions.all();
    assertThat(ran.put(Versions.COMMIT, "another")).isEqualTo(Versions.commit());
    assertThat(RunResult.versions(ran)).containsEntry(ReportInput.JUDGE, Versions.build());
  }

  @Test
  void anOldRunKeepsItsVersionsAndAddsTheCheckerVersion() {
    Map<String, String> old = Map.of("assay", "0.0.1", "java", "21");
    assertThat(RunResult.versions(old))
        .containsAllEntriesOf(old)
        .containsEntry(ReportInput.JUDGE, Versions.build())
        .hasSize(3);
  }

  @Test
  void theCheckerVersionIsOmittedIfItMatchesTheRun() {
    assertThat(RunResult.versions(Versions.all())).isEqualTo(Versions.all());
  }
}
