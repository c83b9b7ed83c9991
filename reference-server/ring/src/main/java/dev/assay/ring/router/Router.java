package dev.assay.ring.router;

import dev.assay.ring.link.FrameDecoder;
import dev.assay.ring.link.SocketTransport;
import dev.assay.ring.link.SocketWire;
import dev.assay.server.bug.SeededBug;
import dev.assay.server.wire.ClientCodec;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.group.ChannelGroup;
import io.netty.channel.group.DefaultChannelGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.SocketChannel;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.util.concurrent.DefaultThreadFactory;
import io.netty.util.concurrent.GlobalEventExecutor;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A router's socket server; accepts clients until it is closed. */
public final class Router implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(Router.class);

  /** The limit on the first frame, before the client has a session. */
  private static final int CONNECT_BYTES = 1_024;

  /** A request must still fit an ensemble's limit after it is fenced. */
  private static final int MAX_REQUEST_BYTES = ClientCodec.MAX_FRAME_BYTES - 128;

  private final RouterSettings settings;
  private final Routing routing;
  private final Host host;
  private final EventLoopGroup group =
      new MultiThreadIoEventLoopGroup(
          0, new DefaultThreadFactory("router", true), NioIoHandler.newFactory());
  private final ChannelGroup clients = new DefaultChannelGroup(GlobalEventExecutor.INSTANCE);
  private final Channel listening;

  /**
   * Hooks for the enclosing process: {@code addresses} maps a server of the view to the host:port
   * to dial, and {@code front} may add handlers before the router's.
   */
  public record Host(
      Set<SeededBug> bugs, UnaryOperator<String> addresses, Consumer<Channel> front) {}

  private Router(RouterSettings settings, Host host) throws IOException {
    this.settings = settings;
    this.host = host;
    routing = Routing.of(settings.firstServers(), settings.memoryBytes(), host.bugs(), LOG::warn);
    ChannelFuture bound =
        new ServerBootstrap()
            .group(group)
            .channel(NioServerSocketChannel.class)
            .option(ChannelOption.SO_REUSEADDR, true)
            .childOption(ChannelOption.TCP_NODELAY, true)
            .childHandler(new Pipeline())
            .bind(new InetSocketAddress(settings.host(), settings.port()))
            .awaitUninterruptibly();
    listening = bound.channel();
    Throwable cause = bound.cause();
    if (cause != null) {
      close();
      throw new IOException(
          "cannot listen on %s:%d: %s"
              .formatted(settings.host(), settings.port(), cause.getMessage()),
          cause);
    }
  }

  /** Starts accepting clients; fails if the address cannot be bound. */
  public static Router start(RouterSettings settings) throws IOException {
    return start(settings, new Host(Set.of(), UnaryOperator.identity(), _ -> {}));
  }

  /** Starts a router that is embedded in another process. */
  public static Router start(RouterSettings settings, Host host) throws IOException {
    return new Router(settings, host);
  }

  public int port() {
    return ((InetSocketAddress) listening.localAddress()).getPort();
  }

  /** The bytes that clients hold beyond their allowances. */
  long pooledBytes() {
    return routing.requests.used() + routing.responses.used();
  }

  /** Closes all connections. Sessions survive, and their clients may go to another router. */
  @Override
  public void close() {
    listening.close().awaitUninterruptibly();
    clients.close().awaitUninterruptibly();
    // Session entries are still being saved for the next router.
    group
        .shutdownGracefully(100, 2_000, TimeUnit.MILLISECONDS)
        .awaitUninterruptibly(5, TimeUnit.SECONDS);
  }

  private final class Pipeline extends ChannelInitializer<SocketChannel> {
    @Override
    protected void initChannel(SocketChannel channel) {
      if (clients.size() >= settings.mostClients()) {
        var _ = channel.close();
        return;
      }
      clients.add(channel);
      host.front().accept(channel);
      SocketWire.attach(
          channel,
          new FrameDecoder(CONNECT_BYTES, MAX_REQUEST_BYTES),
          routing.accept(new SocketTransport(channel.eventLoop(), host.addresses())));
    }
  }
}
