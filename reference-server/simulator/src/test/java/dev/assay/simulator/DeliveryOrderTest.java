package dev.assay.simulator;

import static org.assertj.core.api.Assertions.assertThat;

import dev.assay.simulator.Invariants.DeliveryOrder;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class DeliveryOrderTest {
  private final List<String> broken = new ArrayList<>();
  private final DeliveryOrder order = new DeliveryOrder(broken::add);

  DeliveryOrderTest() {
    order.begun(1);
    order.begun(2);
  }

  @Test
  void onlyTheFirstDeliveryOfAPositionReturnsTrue() {
    assertThat(order.delivered(1, 10, 7)).isTrue();
    assertThat(order.delivered(2, 10, 7)).isFalse();
    assertThat(order.delivered(2, 11, 8)).isTrue();
    assertThat(order.delivered(1, 11, 8)).isFalse();
    assertThat(order.lastPosition()).isEqualTo(11);
    assertThat(order.lastContent()).isEqualTo(8);
    assertThat(order.countThrough(11)).isEqualTo(2);
    assertThat(broken).isEmpty();
  }

  @Test
  void aNewIncarnationFollowsTheOrderAgain() {
    fill(1, 3);
    order.begun(1);
    fill(1, 3);
    order.begun(2);
    order.restored(2, 2);
    order.delivered(2, 3, 3);
    assertThat(broken).isEmpty();
  }

  @Test
  void anotherContentIsReported() {
    fill(1, 1);
    order.delivered(2, 1, 99);
    assertThat(broken)
        .containsExactly("n2 applies a different entry at zxid 0x1 than another node did");
  }

  @Test
  void anotherContentAfterARestartIsReported() {
    fill(1, 2);
    order.begun(1);
    order.delivered(1, 1, 1);
    order.delivered(1, 2, 99);
    assertThat(broken)
        .containsExactly("n1 applies a different entry at zxid 0x2 than another node did");
  }

  @Test
  void aGapIsReported() {
    fill(1, 3);
    order.delivered(2, 1, 1);
    order.delivered(2, 3, 3);
    assertThat(broken)
        .containsExactly("n2 applies zxid 0x3, but the next zxid that other nodes applied is 0x2");
  }

  @Test
  void aRepetitionIsReported() {
    fill(1, 2);
    order.delivered(1, 2, 2);
    assertThat(broken).contains("n1 applies 0x2 after 0x2");
  }

  @Test
  void aSkippedPositionIsReported() {
    order.delivered(1, 5, 5);
    order.delivered(2, 4, 4);
    assertThat(broken)
        .containsExactly("n2 applies zxid 0x4, but the next zxid that other nodes applied is 0x5");
  }

  @Test
  void goingBackToASnapshotIsReported() {
    fill(1, 3);
    order.restored(1, 2);
    assertThat(broken)
        .containsExactly("n1 has applied zxid 0x3, but restores an older snapshot, at zxid 0x2");
  }

  @Test
  void aSnapshotOfNoKnownPositionIsReported() {
    fill(1, 3);
    order.restored(2, 9);
    assertThat(broken).containsExactly("n2 restores a snapshot at zxid 0x9, which no node applied");
  }

  private void fill(int node, int last) {
    for (int position = 1; position <= last; position++) {
      order.delivered(node, position, position);
    }
  }
}
