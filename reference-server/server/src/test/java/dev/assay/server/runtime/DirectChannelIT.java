package dev.assay.server.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.SplittableRandom;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

final class DirectChannelIT {
  private static final Duration DEADLINE = Duration.ofSeconds(60);
  private static final int MOST_BYTES = 10;

  private final LoopDriver driver = new LoopDriver();
  private final Socket client = new Socket();
  private final BlockingQueue<byte[]> reads = new LinkedBlockingQueue<>();
  private final CompletableFuture<Throwable> failure = new CompletableFuture<>();

  @AfterEach
  void close() throws IOException {
    client.close();
    driver.close();
  }

  private Channel connect(Consumer<Channel> afterRead) throws Exception {
    CompletableFuture<Channel> accepted = new CompletableFuture<>();
    ChannelInboundHandlerAdapter handler =
        new ChannelInboundHandlerAdapter() {
          @Override
          public void channelActive(ChannelHandlerContext context) {
            DirectChannel.readInto(context, () -> MOST_BYTES);
            accepted.complete(context.channel());
          }

          @Override
          public void channelRead(ChannelHandlerContext context, Object message) {
            reads.add(ByteBufUtil.getBytes((ByteBuf) message));
            ((ByteBuf) message).release();
            afterRead.accept(context.channel());
          }

          @Override
          public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
            failure.complete(cause);
            var _ = context.close();
          }
        };
    int port =
        driver.network.listen(
            new Address("127.0.0.1", 0), "a test", channel -> channel.pipeline().addLast(handler));
    client.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), port), 10_000);
    return accepted.get(60, TimeUnit.SECONDS);
  }

  @Test
  void allInputArrivesInBoundedReadsBeforeItsEnd() throws Exception {
    Channel channel = connect(_ -> {});
    byte[] sent = new byte[10_005];
    new SplittableRandom(1).nextBytes(sent);
    client.getOutputStream().write(sent);
    client.close();

    assertThat(channel.closeFuture().await(DEADLINE.toMillis())).isTrue();
    ByteArrayOutputStream received = new ByteArrayOutputStream();
    reads.forEach(received::writeBytes);
    assertThat(received.toByteArray()).isEqualTo(sent);
    assertThat(reads).allMatch(read -> read.length <= MOST_BYTES);
    assertThat(failure).isNotDone();
  }

  @Test
  void nothingIsReadWhileReadingIsPaused() throws Exception {
    Channel channel = connect(each -> each.config().setAutoRead(false));
    client.getOutputStream().write(new byte[100 * MOST_BYTES]);

    for (int read = 0; read < 100; read++) {
      assertThat(reads.poll(60, TimeUnit.SECONDS)).isNotNull();
      assertThat(driver.call(reads::size)).isZero();
      driver.run(() -> channel.config().setAutoRead(true));
    }
  }

  @Test
  void timersFireWhileThereIsAlwaysMoreInput() throws Exception {
    CompletableFuture<Integer> readsBeforeTimer = new CompletableFuture<>();
    var _ =
        connect(_ ->
            driver.loop.post(
                () -> driver.loop.after(0, () -> readsBeforeTimer.complete(reads.size()))));
    client.getOutputStream().write(new byte[1_000 * MOST_BYTES]);

    assertThat(readsBeforeTimer.get(60, TimeUnit.SECONDS)).isLessThan(100);
  }

  @Test
  void aResetReachesTheHandler() throws Exception {
    var _ = connect(_ -> {});
    client.setSoLinger(true, 0);
    client.close();

    assertThat(failure).succeedsWithin(DEADLINE).isInstanceOf(IOException.class);
  }
}
