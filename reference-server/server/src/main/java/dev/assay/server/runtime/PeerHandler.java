package dev.assay.server.runtime;

import dev.assay.server.runtime.Hello.Purpose;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import java.io.IOException;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One connection between nodes. It is open once both sides have sent a greeting. Any error, or a
 * wrong or late greeting, closes it. Each election message is answered with a receipt.
 */
final class PeerHandler extends ChannelInboundHandlerAdapter {
  static final int MAX_FRAME_BYTES = 64 << 20;

  private static final Logger LOG = LoggerFactory.getLogger(PeerHandler.class);
  private static final RareLog COMPLAINTS = new RareLog(LOG);
  private static final long GREETING_MILLIS = 2_000;

  /** Acknowledges an election message. */
  private static final byte[] RECEIPT = {};

  private final PeerNetwork peers;
  private final OptionalInt dialled;
  private final Inbox in;
  private final NodeLoop loop;
  private final Receiver receiver;
  private final Outbox out;
  private boolean open;

  /** Receives the events of a connection. */
  interface Receiver {
    default void opened(Outbox out) {}

    void message(byte[] message);

    /** Called once when the connection ends, even if it never opened. */
    default void closed() {}
  }

  /** Calls the receiver in loop tasks. If this node dialled the peer, it greets first. */
  PeerHandler(Channel channel, PeerNetwork peers, OptionalInt dialled, Receiver receiver) {
    this.peers = peers;
    this.dialled = dialled;
    this.loop = peers.network().loop;
    this.in = new Inbox(channel.alloc());
    this.out = Outbox.toPeer(channel, loop);
    this.receiver = receiver;
  }

  @Override
  public void channelActive(ChannelHandlerContext context) {
    DirectChannel.readInto(context, () -> MAX_FRAME_BYTES);
    loop.after(GREETING_MILLIS, () -> closeUnlessOpen(context));
    dialled.ifPresent(this::greet);
  }

  private void greet(int peer) {
    out.add(new Hello(peers.purpose(), peers.node(), peer).encode());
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
    Set<Integer> from =
        dialled.isPresent() ? Set.of(dialled.getAsInt()) : peers.addresses().keySet();
    Optional<Hello> hello =
        Hello.decode(frame)
            .filter(each -> each.purpose() == peers.purpose() && each.to() == peers.node())
            .filter(each ->
                from.contains(each.from())
                    || (dialled.isEmpty() && peers.dynamic().get() && each.from() != peers.node()));
    if (hello.isEmpty()) {
      complain(
          context,
          "invalid %s handshake: the sender must be one of servers %s, and the recipient server %d"
              .formatted(
                  peers.purpose() == Purpose.LINK ? "quorum" : "election", from, peers.node()));
      in.close();
      var _ = context.close();
      return;
    }
    open = true;
    if (dialled.isEmpty()) {
      greet(hello.get().from());
    }
    loop.post(() -> receiver.opened(out));
  }

  private void message(byte[] message) {
    if (dialled.isEmpty() && peers.purpose() == Purpose.DATAGRAMS) {
      out.add(RECEIPT);
    }
    loop.post(new Delivery(receiver, message));
  }

  /** Not a lambda, since the fast compiler's code calls into the JVM to allocate one. */
  private record Delivery(Receiver receiver, byte[] message) implements Runnable {
    @Override
    public void run() {
      receiver.message(message);
    }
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
    COMPLAINTS.warn("closing a peer connection from " + host, why);
  }

  private void closeUnlessOpen(ChannelHandlerContext context) {
    if (!open && context.channel().isActive()) {
      complain(context, "no handshake within %d ms".formatted(GREETING_MILLIS));
      var _ = context.close();
    }
  }
}
