package dev.assay.server.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.assay.server.bytes.ByteWriter;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.buffer.UnpooledByteBufAllocator;
import io.netty.handler.codec.CorruptedFrameException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

final class InboxTest {
  private static final long SEED = Long.getLong("assay.seed", 20261226);
  private static final int MOST = 700;

  private final SplittableRandom random = new SplittableRandom(SEED);
  private final UnpooledByteBufAllocator memory = new UnpooledByteBufAllocator(false);
  private final ByteBuf shared = Unpooled.buffer(256, 256);

  /** One connection: what it sends, and what was taken of it. */
  private final class Sender {
    final Inbox in = new Inbox(memory);
    final List<byte[]> sent = new ArrayList<>();
    final List<byte[]> taken = new ArrayList<>();
    final ByteBuffer stream;

    Sender() {
      ByteWriter all = new ByteWriter();
      while (sent.size() < 500) {
        sent.add(new byte[random.nextInt(random.nextBoolean() ? 8 : MOST + 1)]);
        random.nextBytes(sent.getLast());
        all.bytes(sent.getLast());
      }
      stream = all.view();
    }

    void read() {
      byte[] piece = new byte[Math.min(stream.remaining(), random.nextInt(shared.capacity() + 1))];
      stream.get(piece);
      in.add(shared.clear().retain().writeBytes(piece));
      // A client that is held back leaves whole frames behind.
      take(random.nextInt(3));
    }

    void take(int frames) {
      for (int i = 0; i < frames; i++) {
        byte[] frame = in.next(MOST);
        if (frame != null) {
          taken.add(frame);
        }
      }
      in.keepRest();
    }
  }

  @Test
  void connectionsThatAreReadIntoOneBufferGetTheirOwnFrames() {
    System.out.println("InboxTest seed " + SEED);
    List<Sender> senders = List.of(new Sender(), new Sender(), new Sender());
    while (senders.stream().anyMatch(each -> each.stream.hasRemaining())) {
      senders.get(random.nextInt(senders.size())).read();
      assertThat(shared.refCnt()).isOne();
    }

    for (Sender each : senders) {
      each.take(each.sent.size());
      assertThat(each.taken).containsExactlyElementsOf(each.sent);
    }
    assertThat(memory.metric().usedHeapMemory()).isZero();
  }

  @Test
  void aLengthBeyondTheLimitIsRefusedBeforeItsBytesCome() {
    Inbox in = new Inbox(memory);
    in.add(Unpooled.copyInt(MOST + 1));

    assertThatThrownBy(() -> in.next(MOST))
        .isInstanceOf(CorruptedFrameException.class)
        .hasMessage("a frame of 701 bytes exceeds the limit of 700");
  }

  @Test
  void nothingIsKeptOnceItIsClosed() {
    Inbox in = new Inbox(memory);
    in.add(memory.buffer().writeInt(0));
    in.close();
    in.add(memory.buffer().writeInt(0));

    assertThat(in.next(MOST)).isNull();
    assertThat(memory.metric().usedHeapMemory()).isZero();
  }
}
