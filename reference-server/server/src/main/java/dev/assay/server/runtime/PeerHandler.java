package dev.assay.server.runtime;

import dev.assay.server.runtime.Hello.Purpose;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import java.io.IOException;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One connection between nodes. Both sides greet; only then is it open. Any error, a wrong greeting
 * or none in time closes it. Of election messages the sender is told that they have come.
 */
final class PeerHandler extends ChannelInboundHandlerAdapter {
  static final int MAX_FRAME_BYTES = 64 << 20;

  private static final Logger LOG = LoggerFactory.getLogger(PeerHandler.class);
  private static final RareLog COMPLAINTS = new RareLog(LOG);
  private static final long GREETING_MILLIS = 2_000;

  /** Tells the sender of an election message that it has come. */
  private static final byte[] RECEIPT = {};

  private final Role role;
  private final Inbox in;
  private final NodeLoop loop;
  private final Receiver receiver;
  private final Outbox out;
  private boolean open;

  /** What happens on an open connection. */
  interface Receiver {
    default void opened(Outbox out, Hello peer) {}

    void message(byte[] message);

    /** The connection ended; once, also when it was never open. */
    default void closed() {}
  }

  /** Which side of the connection this is. */
  sealed interface Role {
    /** Speaks first. */
    record Dialer(Hello hello) implements Role {}

    /** Answers the peers that greet {@code node} for this purpose. */
    record Acceptor(Purpose purpose, int node, Set<Integer> peers) implements Role {
      public Acceptor {
        peers = Set.copyOf(peers);
      }
    }
  }

  private PeerHandler(Channel channel, Role role, NodeLoop loop, Receiver receiver) {
    this.role = role;
    this.in = new Inbox(channel.alloc());
    this.out = new Outbox(channel, loop);
    this.loop = loop;
    this.receiver = receiver;
  }

  /** Makes a channel a connection between nodes; the receiver is told by tasks of the loop. */
  static void fill(Channel channel, Role role, NodeLoop loop, Receiver receiver) {
    channel.pipeline().addLast(new PeerHandler(channel, role, loop, receiver));
  }

  @Override
  public void channelActive(ChannelHandlerContext context) {
    loop.reads.offer(context.channel());
    var _ =
        context
            .executor()
            .schedule(() -> closeUnlessOpen(context), GREETING_MILLIS, TimeUnit.MILLISECONDS);
    if (role instanceof Role.Dialer(Hello hello)) {
      out.add(hello.encode());
    }
  }

  @Override
  public void channelRead(ChannelHandlerContext context, Object message) {
    in.add((ByteBuf) message);
    for (byte[] frame = next(); frame != null; frame = next()) {
      if (open) {
        message(frame);
      } else {
        greeted(context, frame);
      }
    }
    in.keepRest();
  }

  private byte @Nullable [] next() {
    return in.next(open ? MAX_FRAME_BYTES : Hello.BYTES);
  }

  private void greeted(ChannelHandlerContext context, byte[] frame) {
    Optional<Hello> hello = Hello.decode(frame).filter(this::expected);
    if (hello.isEmpty()) {
      complain(context, "no greeting that fits " + role);
      in.close();
      var _ = context.close();
      return;
    }
    open = true;
    if (role instanceof Role.Acceptor(Purpose purpose, int node, Set<Integer> _)) {
      out.add(new Hello(purpose, node, hello.get().from()).encode());
    }
    loop.post(() -> receiver.opened(out, hello.get()));
  }

  private void message(byte[] message) {
    if (role instanceof Role.Acceptor acceptor && acceptor.purpose() == Purpose.DATAGRAMS) {
      out.add(RECEIPT);
    }
    loop.post(() -> receiver.message(message));
  }

  @Override
  public void channelInactive(ChannelHandlerContext context) {
    in.close();
    loop.post(receiver::closed);
  }

  @Override
  public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
    in.close();
    if (cause instanceof IOException) {
      LOG.debug("closing {}", context.channel(), cause);
    } else {
      complain(context, String.valueOf(cause.getMessage()));
    }
    var _ = context.close();
  }

  private static void complain(ChannelHandlerContext context, String why) {
    String host = ClientView.host(context.channel());
    COMPLAINTS.warn("closing a connection between servers, with " + host, why);
  }

  private boolean expected(Hello hello) {
    return switch (role) {
      case Role.Dialer(Hello own) ->
          hello.purpose() == own.purpose() && hello.from() == own.to() && hello.to() == own.from();
      case Role.Acceptor(Purpose purpose, int node, Set<Integer> peers) ->
          hello.purpose() == purpose && hello.to() == node && peers.contains(hello.from());
    };
  }

  private void closeUnlessOpen(ChannelHandlerContext context) {
    if (!open && context.channel().isActive()) {
      complain(context, "no greeting within %d ms".formatted(GREETING_MILLIS));
      var _ = context.close();
    }
  }
}
