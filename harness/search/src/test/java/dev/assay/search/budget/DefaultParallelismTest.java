package dev.assay.search.budget;

import static org.assertj.core.api.Assertions.assertThat;

import dev.assay.batch.Capacity;
import org.junit.jupiter.api.Test;

final class DefaultParallelismTest {
  private static final long GIB = 1L << 30;

  @Test
  void withEnoughMemoryTheCoresDecide() {
    for (int cores = 1; cores <= 16; cores++) {
      Capacity machine = new Capacity(cores, 256 * GIB, 16 * GIB);
      assertThat(Parallelism.ofCores(machine).virtual()).isEqualTo(cores);
      assertThat(Parallelism.ofMachine(machine, () -> 0).most()).isEqualTo(4 * cores);
    }
  }

  @Test
  void manyCoresGetOnlyTheTrialsThatFitBesideTheHeap() {
    Capacity machine = new Capacity(64, 23 * GIB, 2 * GIB);
    Parallelism virtual = Parallelism.ofCores(machine);
    assertThat(virtual.virtual() + virtual.besideVirtual()).isEqualTo(10);
    Parallelism real = Parallelism.ofMachine(machine, () -> 0);
    assertThat(real.timed(true)).isEqualTo(10);
    assertThat(real.open(60_000, 10, false)).isEqualTo(10);
  }

  @Test
  void aSmallContainerRunsOneClusterAndTheSimulationsThatFitItsHeap() {
    Capacity machine = new Capacity(64, GIB / 2, GIB / 4);
    assertThat(Parallelism.ofCores(machine).most()).isEqualTo(1);
    assertThat(Parallelism.ofMachine(machine, () -> 0).most()).isEqualTo(1);
    assertThat(machine.simulations()).isEqualTo(8);
  }
}
