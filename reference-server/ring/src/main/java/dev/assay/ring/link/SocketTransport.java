package dev.assay.ring.link;

import io.netty.bootstrap.Bootstrap;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoop;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.SocketChannel;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.net.InetSocketAddress;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/** Real sockets and time on one Netty thread; {@code addresses} maps servers to host:port. */
public record SocketTransport(EventLoop loop, UnaryOperator<String> addresses)
    implements Transport {
  private static final int CONNECT_MILLIS = 1_000;

  /** A list of children may be longer than any request. */
  private static final int MAX_ANSWER_BYTES = 16 << 20;

  /** Runs work with a transport that has its own thread. */
  public static <T> T with(UnaryOperator<String> addresses, Function<Transport, T> work) {
    EventLoopGroup group =
        new MultiThreadIoEventLoopGroup(
            1, new DefaultThreadFactory("ring", true), NioIoHandler.newFactory());
    try {
      return work.apply(new SocketTransport(group.next(), addresses));
    } finally {
      group.shutdownGracefully(0, 1, TimeUnit.SECONDS).awaitUninterruptibly(5, TimeUnit.SECONDS);
    }
  }

  @Override
  public void dial(String server, Wire.Receiver receiver) {
    // Resolve on another thread, so that a slow DNS lookup does not block the event loop.
    var _ =
        CompletableFuture.supplyAsync(
                () -> address(addresses.apply(server)), Thread::startVirtualThread)
            .whenCompleteAsync(
                (address, failure) -> {
                  if (failure == null) {
                    connect(address, receiver);
                  } else {
                    receiver.closed("'" + server + "' is not a valid host:port");
                  }
                },
                loop);
  }

  private static InetSocketAddress address(String server) {
    int colon = server.lastIndexOf(':');
    String host = server.substring(0, colon).replaceAll("[\\[\\]]", "");
    return new InetSocketAddress(host, Integer.parseInt(server.substring(colon + 1)));
  }

  private void connect(InetSocketAddress address, Wire.Receiver receiver) {
    ChannelInitializer<SocketChannel> pipeline =
        new ChannelInitializer<>() {
          @Override
          protected void initChannel(SocketChannel channel) {
            SocketWire.attach(
                channel, new FrameDecoder(MAX_ANSWER_BYTES, MAX_ANSWER_BYTES), receiver);
          }
        };
    ChannelFuture dialled =
        new Bootstrap()
            .group(loop)
            .channel(NioSocketChannel.class)
            .option(ChannelOption.CONNECT_TIMEOUT_MILLIS, CONNECT_MILLIS)
            .option(ChannelOption.TCP_NODELAY, true)
            .handler(pipeline)
            .connect(address);
    var _ =
        dialled.addListener(_ -> {
          if (dialled.cause() != null) {
            receiver.closed(String.valueOf(dialled.cause().getMessage()));
          }
        });
  }

  @Override
  public void after(long millis, Runnable task) {
    var _ = loop.schedule(task, millis, TimeUnit.MILLISECONDS);
  }

  @Override
  public boolean await(Consumer<Runnable> work, long millis) {
    CountDownLatch done = new CountDownLatch(1);
    loop.execute(() -> work.accept(done::countDown));
    try {
      return done.await(millis, TimeUnit.MILLISECONDS);
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      return false;
    }
  }
}
