package dev.assay.cluster.reaper;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.assay.core.run.RunFiles;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ReaperTest {
  @Test
  void theFilesThatLibfaketimeLeftForADeadRunAreDeleted(@TempDir Path results) throws Exception {
    Path shared = Path.of("/dev/shm");
    assumeTrue(Files.isWritable(shared), shared + " is not writable");
    Process node = new ProcessBuilder("true").start();
    assertThat(node.waitFor()).isZero();
    long pid = node.pid();
    Files.writeString(
        results.resolve(RunRecord.FILE),
        "harness %1$d 1 dead-%1$d\nn1 %1$d 1 dead-%1$d\n".formatted(pid));
    List<Path> left =
        List.of(shared.resolve("faketime_shm_" + pid), shared.resolve("sem.faketime_sem_" + pid));
    for (Path file : left) {
      Files.writeString(file, "");
    }
    assertThat(Reaper.clean(results)).isEmpty();
    assertThat(left).noneMatch(Files::exists);
  }

  @Test
  void runsThatAreDeletedMeanwhileAreSkipped(@TempDir Path results) throws Exception {
    FutureTask<Boolean> churn =
        new FutureTask<>(() -> {
          for (int run = 0; run < 500; run++) {
            Path folder = Files.createDirectories(results.resolve("test/" + run));
            Files.createFile(folder.resolve("run.json"));
            RunFiles.delete(folder);
          }
          return true;
        });
    Thread.ofPlatform().start(churn);
    while (!churn.isDone()) {
      assertThat(Reaper.clean(results)).isEmpty();
    }
    assertThat(churn.get()).isTrue();
  }
}
