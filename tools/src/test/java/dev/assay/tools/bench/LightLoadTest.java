package dev.assay.tools.bench;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import dev.assay.tools.bench.Load.Measured;
import dev.assay.tools.bench.Load.Work;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LightLoadTest {
  @TempDir private Path folder;

  @Test
  void everyCountedWriteIsInTheLogAndNoReadIs() throws Exception {
    Path log = folder.resolve("log");
    try (FloorServer server = new FloorServer(log);
        LightLoad load = new LightLoad(List.of(server.address()), 3)) {
      assertThat(load.measure(Work.READS, 200, 20).done()).isGreaterThanOrEqualTo(600);
      Measured writes = load.measure(Work.WRITES, 2, 20);
      assertThat(writes.done()).isGreaterThanOrEqualTo(6);
      assertThat(writes.p50()).isPositive().isLessThanOrEqualTo(writes.p99());
      String logged = Files.readString(log, StandardCharsets.ISO_8859_1);
      assertThat(Pattern.compile("/bench-[012]").matcher(logged).results().count())
          .isEqualTo(writes.done());
    }
  }

  @Test
  void aLostConnectionEndsTheMeasurement() throws Exception {
    FloorServer server = new FloorServer(folder.resolve("log"));
    LightLoad load = new LightLoad(List.of(server.address()), 1);
    try (server) {
      assertThat(load.measure(Work.READS, 1, 1).done()).isPositive();
    }
    assertThatIOException()
        .isThrownBy(() -> {
          try (load) {
            var _ = load.measure(Work.READS, 1, 1);
          }
        });
  }
}
