package dev.assay.ring.link;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import org.junit.jupiter.api.Test;

final class FrameDecoderTest {
  private final FrameDecoder decoder = new FrameDecoder(2, 3);
  private final EmbeddedChannel channel = new EmbeddedChannel(decoder);

  private void receive(int... bytes) {
    for (int each : bytes) {
      channel.writeInbound(Unpooled.wrappedBuffer(new byte[] {(byte) each}));
    }
  }

  @Test
  void framesArriveWholeHoweverTheStreamIsCut() {
    receive(0, 0, 0, 2, 7, 8, 0, 0, 0, 0, 0, 0, 0, 3, 9);
    assertThat(channel.inboundMessages()).containsExactly(new byte[] {7, 8}, new byte[0]);
    assertThat(decoder.receiving()).isEqualTo(3);
    assertThatThrownBy(() -> receive(9, 9, 0, 0, 0, 4)).hasMessageContaining("limit of 3");
  }

  @Test
  void aRefusedFrameTakesNoMemoryAndStopsTheSocketUntilItIsAdmitted() {
    decoder.admitBy(_ -> false);
    receive(0, 0, 0, 1, 5);
    assertThat(channel.inboundMessages()).isEmpty();
    assertThat(decoder.receiving()).isZero();
    assertThat(channel.config().isAutoRead()).isFalse();
    decoder.admitBy(_ -> true);
    decoder.read(true);
    channel.runPendingTasks();
    assertThat(channel.inboundMessages()).containsExactly((Object) new byte[] {5});
    assertThat(channel.config().isAutoRead()).isTrue();
  }
}
