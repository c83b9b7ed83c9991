package dev.assay.server.runtime;

import dev.assay.server.client.ClientReply;
import dev.assay.server.client.ClientRequest;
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
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One client's connection. It is read from only while the client may go on: not between its connect
 * request and the answer, not with too much outstanding, and not while it does not take its
 * answers.
 */
final class ClientHandler extends ChannelInboundHandlerAdapter {
  private static final Logger LOG = LoggerFactory.getLogger(ClientHandler.class);
  private static final long MAX_UNSENT_BYTES = 64 << 20;

  /** A stranger may make the server hold so much. */
  private static final int CONNECT_BYTES = 1_024;

  private static final RareLog COMPLAINTS = new RareLog(LOG);

  private final ClientCodec codec = new ClientCodec();
  private final Clients.Connection receiver;
  private final Channel channel;
  private final NodeLoop loop;
  private final Inbox in;
  final Outbox out;
  private final RequestMemory all;
  private final ClientView view;
  private final ServerConfig.Limits limits;
  private final Runnable later = this::readOn;
  private int counted;
  private boolean connectSeen;
  private boolean connectAnswered;
  private boolean wordSeen;
  private boolean reading;

  /** A word in the place of the first frame; {@code argument} is the number behind it, or 0. */
  record Asked(FourLetterWord word, long argument) {}

  /**
   * For one connection.
   *
   * @param receiver is told what the client does
   * @param all what this client and all others have asked for
   * @param view is told what goes on
   */
  ClientHandler(
      Clients.Connection receiver,
      Channel channel,
      NodeLoop loop,
      RequestMemory all,
      ClientView view,
      ServerConfig.Limits limits) {
    this.receiver = receiver;
    this.channel = channel;
    this.loop = loop;
    this.in = new Inbox(channel.alloc());
    this.out = new Outbox(channel, loop);
    this.all = all;
    this.view = view;
    view.lastOperation = codec::lastOperation;
    this.limits = limits;
  }

  @Override
  public void channelActive(ChannelHandlerContext context) {
    loop.reads.offer(channel);
    var _ =
        context
            .executor()
            .schedule(
                () -> {
                  if (!connectSeen) {
                    var _ = context.close();
                  }
                },
                limits.strangerMillis(),
                TimeUnit.MILLISECONDS);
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

  /** Returns whether there was a whole frame. */
  private boolean takeFrame() {
    byte[] frame =
        in.next(connectSeen ? limits.frameBytes() : Math.min(limits.frameBytes(), CONNECT_BYTES));
    if (frame == null) {
      return false;
    }
    view.received();
    switch (codec.decode(frame)) {
      case Decoded.Request(ClientRequest request) -> {
        connectSeen = true;
        ClientRequest known =
            request instanceof ClientRequest.Connect connect ? known(connect) : request;
        view.asked(known);
        receiver.request(known);
      }
      case Decoded.Sasl(byte[] answer) -> out.add(answer);
      case Decoded.Malformed(String reason) -> throw new CorruptedFrameException(reason);
    }
    return true;
  }

  /** With what its connection says of the client. */
  private ClientRequest known(ClientRequest.Connect connect) {
    List<String> identities = new ArrayList<>(Tls.identities(channel));
    if (channel.remoteAddress() instanceof InetSocketAddress address) {
      // Without the interface that an address of IPv6 may name.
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

  /** A client that sends no more is gone, unless it waits for the answer to a word. */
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
    out.add(codec.encode(reply));
    if (out.behind(MAX_UNSENT_BYTES)) {
      complain("it has not taken " + MAX_UNSENT_BYTES + " bytes of answers");
      out.close();
    }
    readOn();
  }

  @Override
  public void channelWritabilityChanged(ChannelHandlerContext context) {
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

  /** Takes the frames that have come, as long as the client may go on. */
  private void readOn() {
    // To take a frame may lead here again, as when its answer fills the socket.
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
    count(codec.outstandingBytes());
    return !connectSeen
        || (connectAnswered && !codec.saturated() && channel.isWritable() && all.mayGoOn(later));
  }

  private void complain(String why) {
    COMPLAINTS.warn("closing a client at " + ClientView.host(channel), why);
  }
}
