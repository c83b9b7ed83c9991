package dev.assay.server.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class IdleTimeTest {
  private final Path times;
  private final IdleTime idle;

  IdleTimeTest(@TempDir Path folder) {
    times = folder.resolve("stat");
    idle = new IdleTime(times);
  }

  @Test
  void countsIdleAndDiskWaitTicksSinceTheLastCall() throws IOException {
    Files.writeString(times, "cpu  50 0 0 50 0 0 0 0 0 0\ncpu0 1\n");
    assertThat(idle.share()).isEqualTo(0.5);
    Files.writeString(times, "cpu  100 5 5 65 10 5 5 5 40 0\ncpu0 1\n");
    assertThat(idle.share()).isEqualTo(0.25);
  }

  @Test
  void unknownTimesCountAsIdle() throws IOException {
    assertThat(idle.share()).isOne();
    for (String text : List.of("", "cpu  0 0 0 0 0 0 0 0\n", "no numbers\n")) {
      Files.writeString(times, text);
      assertThat(idle.share()).isOne();
    }
  }
}
