package dev.assay.server.runtime;

import dev.assay.server.client.ClientReply;
import dev.assay.server.client.ClientRequest;
import dev.assay.server.client.ReplySize;
import dev.assay.server.tree.Result;
import dev.assay.server.wire.ClientCodec;
import dev.assay.server.wire.Decoded;
import dev.assay.server.wire.FourLetterWord;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import io.netty.handler.codec.CorruptedFrameException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One client connection. Reading pauses between the connect request and its answer, and while too
 * much is outstanding. It continues even if the client does not read, since a client may finish a
 * write first; the node bounds the responses.
 */
final class ClientHandler extends ChannelInboundHandlerAdapter {
  private static final Logger LOG = LoggerFactory.getLogger(ClientHandler.class);

  /** A client without outstanding requests may send one of this size even if memory is short. */
  static final int SMALL_BYTES = 4 << 10;

  /** While memory is short, a larger request must arrive within this time. */
  private static final long FRAME_SECONDS = 10;

  /** The largest first frame, which bounds the memory of a client without a session. */
  private static final int CONNECT_BYTES = 1_024;

  private static final RareLog COMPLAINTS = new RareLog(LOG);

  private final ClientCodec codec = new ClientCodec();
  private final ClientChannels.Connection receiver;
  private final Channel channel;
  private final NodeLoop loop;
  private final Inbox in;
  final Outbox out;
  private final RequestMemory all;
  private final ClientView view;
  private final ServerConfig.Limits limits;
  private final Runnable later = this::readOn;
  private int counted;

  /** The length of a large frame that is accounted for but not fully received. */
  private int receiving;

  private long frames;
  private boolean watchingFrame;
  private boolean connectSeen;
  private boolean connectAnswered;
  private boolean wordSeen;
  private boolean reading;

  /** A four-letter word sent instead of a first frame, and the number after it (or 0). */
  record Asked(FourLetterWord word, long argument) {}

  /** {@code all} is shared by all clients; {@code view} collects statistics for operators. */
  ClientHandler(
      ClientChannels.Connection receiver,
      Channel channel,
      NodeLoop loop,
      RequestMemory all,
      ClientView view,
      ServerConfig.Limits limits) {
    this.receiver = receiver;
    this.channel = channel;
    this.loop = loop;
    this.in = new Inbox(channel.alloc());
    this.out = new Outbox(channel, loop, receiver::read);
    this.all = all;
    this.view = view;
    view.lastOperation = codec::lastOperation;
    this.limits = limits;
  }

  @Override
  public void channelActive(ChannelHandlerContext context) {
    DirectChannel.readInto(
        context,
        () -> Math.max(receiving - in.unread().readableBytes(), all.readAhead(receiver.peers())));
    loop.after(
        limits.strangerMillis(),
        () -> {
          if (!connectSeen) {
            var _ = context.close();
          }
        });
    context.fireChannelActive();
  }

  @Override
  public void channelRead(ChannelHandlerContext context, Object message) {
    in.add((ByteBuf) message);
    ByteBuf first = in.unread();
    if (!connectSeen && first.readableBytes() >= Integer.BYTES) {
      Optional<FourLetterWord> word = FourLetterWord.of(first.getInt(first.readerIndex()));
      if (word.isPresent()) {
        wordSeen = true;
        view.received();
        boolean number = first.skipBytes(Integer.BYTES).readableBytes() >= Long.BYTES;
        receiver.word(new Asked(word.get(), number ? first.readLong() : 0));
        in.close();
      }
    }
    readOn();
  }

  /** Returns whether there was a complete frame. */
  private boolean takeFrame() {
    byte[] frame =
        in.next(connectSeen ? limits.frameBytes() : Math.min(limits.frameBytes(), CONNECT_BYTES));
    if (frame == null) {
      if (in.nextLength() > SMALL_BYTES) {
        receiving = in.nextLength();
        count(codec.outstandingBytes() + receiving);
        watchFrame();
      }
      return false;
    }
    receiving = 0;
    frames++;
    view.received();
    switch (codec.decode(frame)) {
      case Decoded.Request(ClientRequest request) -> {
        connectSeen = true;
        ClientRequest known =
            request instanceof ClientRequest.Connect connect ? known(connect) : request;
        view.asked(known);
        receiver.request(known);
      }
      case Decoded.Sasl _ when out.behind(SMALL_BYTES) ->
          throw new CorruptedFrameException(
              "the client sends SASL requests but reads no responses");
      case Decoded.Sasl(byte[] answer) -> out.add(answer);
      case Decoded.Malformed(String reason) -> throw new CorruptedFrameException(reason);
    }
    return true;
  }

  /** Closes the connection if one frame blocks memory that other clients wait for. */
  private void watchFrame() {
    if (watchingFrame || receiving == 0 || !channel.isActive()) {
      return;
    }
    watchingFrame = true;
    long before = frames;
    Runnable look =
        () -> {
          watchingFrame = false;
          if (frames == before && all.isShort()) {
            complain("a request was not fully received within " + FRAME_SECONDS + " s");
            out.close();
          }
          watchFrame();
        };
    loop.after(1_000 * FRAME_SECONDS, look);
  }

  /** Adds the connection's identities: certificate subject and address. */
  private ClientRequest known(ClientRequest.Connect connect) {
    List<String> identities = new ArrayList<>(Tls.identities(channel));
    identities.addAll(connect.identities());
    if (channel.remoteAddress() instanceof InetSocketAddress address) {
      // Strip the zone of an IPv6 address.
      identities.add("ip:" + address.getAddress().getHostAddress().replaceAll("%.*", ""));
    }
    return new ClientRequest.Connect(
        connect.lastPositionSeen(),
        connect.timeoutMillis(),
        connect.session(),
        connect.password(),
        connect.readOnly(),
        identities);
  }

  /** Closes on end of input, unless the client awaits the answer to a four-letter word. */
  @Override
  public void userEventTriggered(ChannelHandlerContext context, Object event) {
    if (event instanceof ChannelInputShutdownEvent && !wordSeen) {
      var _ = context.close();
    }
    context.fireUserEventTriggered(event);
  }

  void reply(ClientReply reply) {
    connectAnswered = true;
    view.answered(reply);
    if (reply instanceof ClientReply.Answer answer
        && answer.result() instanceof Result.Data found
        && found.data() != null
        && found.data().length >= ReplySize.SHARED_BYTES) {
      out.add(codec.encodeInParts(answer, found.data(), found.stat()));
    } else {
      out.add(codec.encode(reply));
    }
    readOn();
  }

  @Override
  public void channelInactive(ChannelHandlerContext context) {
    in.close();
    all.forget(later);
    count(0);
    receiver.closed();
  }

  @Override
  public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
    in.close();
    if (cause instanceof IOException) {
      LOG.debug("closing {}", context.channel(), cause);
    } else {
      complain(String.valueOf(cause.getMessage()));
    }
    var _ = context.close();
  }

  private void count(int bytes) {
    int before = counted;
    counted = bytes;
    all.changed(bytes - before);
  }

  /** Processes the received frames while the client is within its limits. */
  private void readOn() {
    // Processing a frame may re-enter this method, as when its answer fills the socket.
    if (reading || !channel.isActive()) {
      return;
    }
    reading = true;
    try {
      boolean mayGoOn = mayGoOn();
      while (mayGoOn && takeFrame()) {
        mayGoOn = mayGoOn();
      }
      if (channel.config().isAutoRead() != mayGoOn) {
        channel.config().setAutoRead(mayGoOn);
      }
    } catch (RuntimeException e) {
      channel.pipeline().fireExceptionCaught(e);
    } finally {
      reading = false;
      in.keepRest();
    }
  }

  private boolean mayGoOn() {
    count(codec.outstandingBytes() + receiving);
    return !connectSeen
        || receiving > 0
        || (connectAnswered
            && !codec.saturated()
            && (all.mayGoOn(later) || (counted == 0 && in.nextLength() <= SMALL_BYTES)));
  }

  private void complain(String why) {
    COMPLAINTS.warn("closing a client at " + ClientView.host(channel), why);
  }
}
