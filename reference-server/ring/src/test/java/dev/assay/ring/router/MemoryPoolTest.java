package dev.assay.ring.router;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

final class MemoryPoolTest {
  private static final int FREE = MemoryPool.ALLOWANCE;

  private final MemoryPool pool = new MemoryPool(100);
  private final List<String> woken = new ArrayList<>();

  private MemoryPool.Share share(String name) {
    return pool.new Share(() -> woken.add(name));
  }

  @Test
  void largeFramesWaitInTheirOrderAndSmallOnesPass() {
    MemoryPool.Share first = share("first");
    MemoryPool.Share second = share("second");
    assertThat(first.admit(FREE + 80)).isTrue();
    assertThat(first.obstructs()).isFalse();
    assertThat(second.admit(FREE + 90)).isFalse();
    assertThat(share("third").admit(FREE + 20)).isFalse();
    assertThat(share("small").admit(FREE)).isTrue();
    assertThat(first.obstructs()).isTrue();
    first.hold(0);
    second.hold(0);
    assertThat(woken).containsExactly("second");
    assertThat(second.admit(FREE + 90)).isTrue();
    second.close();
    assertThat(woken).containsExactly("second", "third");
    assertThat(pool.used()).isEqualTo(20);
  }

  @Test
  void aFrameLargerThanThePoolGoesAloneAndAnUnusedReservationIsFreed() {
    MemoryPool.Share first = share("first");
    MemoryPool.Share huge = share("huge");
    assertThat(first.admit(FREE + 1)).isTrue();
    assertThat(huge.admit(FREE + 500)).isFalse();
    first.close();
    assertThat(pool.used()).isEqualTo(500);
    huge.settle();
    huge.hold(0);
    assertThat(pool.used()).isZero();
  }
}
