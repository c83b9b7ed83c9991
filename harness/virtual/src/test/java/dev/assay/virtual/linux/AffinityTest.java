package dev.assay.virtual.linux;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

final class AffinityTest {
  private static final Path FLOCK = Path.of("/usr/bin/flock");

  /** If the run could not lock its processor, that is because another process has. */
  @Test
  void otherProcessesSeeThatARunHasTakenItsProcessor() throws Exception {
    assumeTrue(System.getProperty("os.arch").equals("amd64"), "virtual time needs x86-64");
    assumeTrue(Files.isExecutable(FLOCK), "it needs flock");
    assumeTrue(Files.isDirectory(Path.of(Affinity.FOLDER + 0)), "it needs sysfs");
    FutureTask<Integer> run =
        new FutureTask<>(() -> {
          try (Affinity own = new Affinity()) {
            String folder = Affinity.FOLDER + own.processor();
            return new ProcessBuilder(FLOCK.toString(), "-n", "-E", "7", folder, "true")
                .start()
                .waitFor();
          }
        });
    Thread.ofPlatform().start(run);
    assertThat(run.get(1, TimeUnit.MINUTES)).isEqualTo(7);
  }
}
