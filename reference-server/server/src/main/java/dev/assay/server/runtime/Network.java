package dev.assay.server.runtime;

import io.netty.bootstrap.Bootstrap;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.socket.SocketChannel;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.resolver.AddressResolver;
import io.netty.resolver.AddressResolverGroup;
import io.netty.resolver.DefaultNameResolver;
import io.netty.util.concurrent.EventExecutor;
import io.netty.util.concurrent.Promise;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.nio.channels.ServerSocketChannel;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The runtime's Netty setup: all channels run on the loop thread, with TCP_NODELAY. */
final class Network implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(Network.class);
  private static final int CONNECT_TIMEOUT_MILLIS = 1_000;
  private static final int BACKLOG = 128;

  private static final int LOOK_UP_SECONDS = 60;

  final NodeLoop loop;
  private final Lookup lookup = new Lookup();
  private final DirectChannel.Buffers buffers = new DirectChannel.Buffers();

  /** Netty's thread can end without closing these, but {@code close} must free the ports. */
  private final List<ServerSocketChannel> listening = new CopyOnWriteArrayList<>();

  Network(NodeLoop loop) {
    this.loop = loop;
  }

  /**
   * Listens and returns the port, or throws {@link StartFailure} if the address cannot be bound.
   * {@code pipeline} sets up each accepted channel.
   */
  int listen(Address address, String what, Consumer<SocketChannel> pipeline) {
    ServerBootstrap bootstrap =
        new ServerBootstrap()
            .group(loop.thread())
            .channelFactory(this::listener)
            .option(ChannelOption.SO_BACKLOG, BACKLOG)
            .option(ChannelOption.SO_REUSEADDR, true)
            .childOption(ChannelOption.TCP_NODELAY, true)
            .childHandler(initializer(pipeline));
    ChannelFuture bound = bootstrap.bind(own(address)).awaitUninterruptibly();
    Throwable cause = bound.cause();
    if (cause != null) {
      String why = Objects.requireNonNullElse(cause.getMessage(), cause.getClass().getSimpleName());
      throw new StartFailure(
          StartFailure.UNAVAILABLE, "cannot listen for %s on %s: %s".formatted(what, address, why));
    }
    return ((InetSocketAddress) bound.channel().localAddress()).getPort();
  }

  /** Opens a connection; calls {@code failed} if there is none within a second. */
  void dial(Address address, Consumer<SocketChannel> pipeline, Consumer<Throwable> failed) {
    var _ =
        new Bootstrap()
            .group(loop.thread())
            .channelFactory(() -> new DirectChannel(buffers))
            .option(ChannelOption.CONNECT_TIMEOUT_MILLIS, CONNECT_TIMEOUT_MILLIS)
            .option(ChannelOption.TCP_NODELAY, true)
            .resolver(lookup)
            .handler(initializer(pipeline))
            .connect(address.unresolved())
            .addListener(done -> Optional.ofNullable(done.cause()).ifPresent(failed));
  }

  /** Called when the loop has ended. */
  @Override
  public void close() {
    for (ServerSocketChannel each : listening) {
      try {
        each.close();
      } catch (IOException e) {
        LOG.warn("cannot close {}", each, e);
      }
    }
  }

  private NioServerSocketChannel listener() {
    try {
      ServerSocketChannel opened = ServerSocketChannel.open();
      listening.add(opened);
      return new NioServerSocketChannel(opened) {
        @Override
        protected int doReadMessages(List<Object> connections) throws IOException {
          var accepted = opened.accept();
          if (accepted == null) {
            return 0;
          }
          connections.add(new DirectChannel(buffers, this, accepted));
          return 1;
        }
      };
    } catch (IOException e) {
      throw new UncheckedIOException("cannot open a socket", e);
    }
  }

  /** Resolves a local address, with retries: a new machine's name may not be known yet. */
  private static InetSocketAddress own(Address address) {
    InetSocketAddress found = address.resolved();
    Executor inASecond = CompletableFuture.delayedExecutor(1, TimeUnit.SECONDS);
    for (int second = 0; found.isUnresolved() && second < LOOK_UP_SECONDS; second++) {
      if (second == 0) {
        LOG.warn("cannot resolve {} yet; retrying", address.host());
      }
      found = CompletableFuture.supplyAsync(address::resolved, inASecond).join();
    }
    return found;
  }

  /** Resolves names off the loop thread, which a slow lookup must not block. */
  private static final class Lookup extends AddressResolverGroup<InetSocketAddress> {
    @Override
    protected AddressResolver<InetSocketAddress> newResolver(EventExecutor executor) {
      return new DefaultNameResolver(executor) {
        @Override
        protected void doResolve(String host, Promise<InetAddress> promise) {
          Thread.ofPlatform()
              .daemon()
              .start(() -> {
                try {
                  promise.trySuccess(InetAddress.getByName(host));
                } catch (UnknownHostException unknown) {
                  promise.tryFailure(unknown);
                }
              });
        }
      }.asAddressResolver();
    }
  }

  private static ChannelHandler initializer(Consumer<SocketChannel> pipeline) {
    return new ChannelInitializer<SocketChannel>() {
      @Override
      protected void initChannel(SocketChannel channel) {
        pipeline.accept(channel);
      }
    };
  }
}
