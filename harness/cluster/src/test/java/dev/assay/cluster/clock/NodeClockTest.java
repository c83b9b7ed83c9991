package dev.assay.cluster.clock;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NodeClockTest {
  @Test
  void aStepOfADriftThatComesAfterItsEndChangesNothing(@TempDir Path folder) throws IOException {
    NodeClock clock = new NodeClock(folder);
    clock.add(1, 0);
    clock.add(2, 500);
    clock.change(1, 40);
    assertThat(Files.readString(clock.file())).startsWith("+0.540000000");
    clock.remove(1);
    clock.change(1, 90);
    assertThat(Files.readString(clock.file())).startsWith("+0.500000000");
    assertThat(clock.of(1)).isZero();
  }
}
