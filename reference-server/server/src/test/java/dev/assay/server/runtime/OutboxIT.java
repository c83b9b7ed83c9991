package dev.assay.server.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.socket.SocketChannel;
import java.io.DataInputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

final class OutboxIT {
  private static final long SEED = Long.getLong("assay.seed", 20261226);

  private final SplittableRandom random = new SplittableRandom(SEED);
  private final Queue<byte[]> sent = new ArrayDeque<>();

  /** The kernel has room again long before the loop hears of it, and writes what waits. */
  @Test
  void aDirectWriteDoesNotOvertakeQueuedData() throws Exception {
    System.out.println("OutboxIT seed " + SEED);
    try (LoopDriver driver = new LoopDriver();
        Socket reader = new Socket()) {
      CompletableFuture<SocketChannel> accepted = new CompletableFuture<>();
      int port =
          driver.network.listen(
              new Address("127.0.0.1", 0),
              "a test",
              channel -> {
                channel.config().setSendBufferSize(64 << 10);
                channel.pipeline().addLast(new ChannelInboundHandlerAdapter());
                accepted.complete(channel);
              });
      reader.setReceiveBufferSize(64 << 10);
      reader.setSoTimeout(10_000);
      reader.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), port), 10_000);
      Outbox out = new Outbox(accepted.get(60, TimeUnit.SECONDS), driver.loop, () -> {});
      DataInputStream in = new DataInputStream(reader.getInputStream());

      for (int round = 0; round < 20; round++) {
        while (!driver.call(() -> out.behind(1))) {
          send(driver, out);
        }
        while (!sent.isEmpty()) {
          byte[] frame = sent.remove();
          assertThat(in.readInt()).isEqualTo(frame.length);
          assertThat(in.readNBytes(frame.length)).isEqualTo(frame);
          if (random.nextBoolean()) {
            send(driver, out);
          }
        }
      }
    }
  }

  private void send(LoopDriver driver, Outbox out) {
    byte[] frame = new byte[random.nextInt(random.nextInt(10) == 0 ? 40_000 : 4_000)];
    random.nextBytes(frame);
    sent.add(frame);
    driver.run(() -> out.add(frame));
  }
}
