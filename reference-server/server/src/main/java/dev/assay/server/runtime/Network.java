package dev.assay.server.runtime;

import io.netty.bootstrap.Bootstrap;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.socket.SocketChannel;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.channel.socket.nio.NioSocketChannel;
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

/** Netty, as all of the runtime uses it: on the loop's thread, TCP without delay. */
final class Network implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(Network.class);
  private static final int CONNECT_TIMEOUT_MILLIS = 1_000;
  private static final int BACKLOG = 128;

  private static final int LOOK_UP_SECONDS = 60;

  private final EventLoopGroup group;
  private final Optional<Tls> tls;
  private final Lookup lookup = new Lookup();

  /** Netty's thread can end without closing them, and a port is free when this is closed. */
  private final List<ServerSocketChannel> listening = new CopyOnWriteArrayList<>();

  /**
   * Has no connection yet.
   *
   * @param tls how both sides of each connection prove who they are
   */
  Network(NodeLoop loop, Optional<Tls> tls) {
    this.tls = tls;
    group = loop.thread();
  }

  /**
   * Listens.
   *
   * @param pipeline fills the pipeline of each accepted channel
   * @throws StartFailure when the address cannot be had
   */
  Channel listen(Address address, String what, Consumer<SocketChannel> pipeline) {
    ServerBootstrap bootstrap =
        new ServerBootstrap()
            .group(group)
            .channelFactory(this::listener)
            .option(ChannelOption.SO_BACKLOG, BACKLOG)
            .option(ChannelOption.SO_REUSEADDR, true)
            .childOption(ChannelOption.TCP_NODELAY, true)
            .childHandler(
                initializer(channel -> {
                  tls.ifPresent(each -> each.accept(channel));
                  pipeline.accept(channel);
                }));
    ChannelFuture bound = bootstrap.bind(own(address)).awaitUninterruptibly();
    Throwable cause = bound.cause();
    if (cause != null) {
      throw new StartFailure(
          StartFailure.UNAVAILABLE,
          "cannot listen for %s on %s: %s".formatted(what, address, reason(cause)));
    }
    return bound.channel();
  }

  /** Opens a connection; the future fails when it cannot be had within a second. */
  ChannelFuture dial(Address address, Consumer<SocketChannel> pipeline) {
    return new Bootstrap()
        .group(group)
        .channel(NioSocketChannel.class)
        .option(ChannelOption.CONNECT_TIMEOUT_MILLIS, CONNECT_TIMEOUT_MILLIS)
        .option(ChannelOption.TCP_NODELAY, true)
        .resolver(lookup)
        .handler(
            initializer(channel -> {
              tls.ifPresent(each -> each.dial(channel, address));
              pipeline.accept(channel);
            }))
        .connect(address.unresolved());
  }

  /** Whether nothing stands between a connection's one handler and its socket, as TLS does. */
  static boolean plain(Channel channel) {
    return Objects.equals(channel.pipeline().first(), channel.pipeline().last());
  }

  /** When the loop has ended. */
  @Override
  public void close() {
    for (ServerSocketChannel each : listening) {
      try {
        each.close();
      } catch (IOException e) {
        LOG.warn("{} was not closed", each, e);
      }
    }
  }

  private NioServerSocketChannel listener() {
    try {
      ServerSocketChannel opened = ServerSocketChannel.open();
      listening.add(opened);
      return new NioServerSocketChannel(opened);
    } catch (IOException e) {
      throw new UncheckedIOException("no socket can be had", e);
    }
  }

  /** An address of this machine, whose name may not be known yet when the machine is new. */
  private static InetSocketAddress own(Address address) {
    InetSocketAddress found = address.resolved();
    Executor inASecond = CompletableFuture.delayedExecutor(1, TimeUnit.SECONDS);
    for (int second = 0; found.isUnresolved() && second < LOOK_UP_SECONDS; second++) {
      if (second == 0) {
        LOG.warn("the name {} is not known yet, and is looked up again", address.host());
      }
      found = CompletableFuture.supplyAsync(address::resolved, inASecond).join();
    }
    return found;
  }

  /** Looks names up beside the thread of the connections, which a slow answer must not hold up. */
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

  private static String reason(Throwable cause) {
    String message = cause.getMessage();
    return message == null ? cause.getClass().getSimpleName() : message;
  }
}
