package dev.assay.server.runtime;

import dev.assay.server.client.ClientReply;
import dev.assay.server.client.ClientRequest;
import dev.assay.server.wire.ClientCodec;
import dev.assay.server.wire.Decoded;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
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

  private static final RareLog COMPLAINTS = new RareLog(LOG);

  private final ClientCodec codec = new ClientCodec();
  private final Clients.Connection receiver;
  private final Channel channel;
  private final Outbox out;
  private final RequestMemory all;
  private final ClientView view;
  private final int strangerMillis;
  private final Runnable later = this::readOn;
  private int counted;
  private boolean connectSeen;
  private boolean connectAnswered;
  private boolean wordSeen;

  /**
   * For one connection.
   *
   * @param receiver is told what the client does
   * @param all what this client and all others have asked for
   * @param view is told what goes on
   * @param strangerMillis it is ended when it says nothing for so long
   */
  ClientHandler(
      Clients.Connection receiver,
      Channel channel,
      Outbox out,
      RequestMemory all,
      ClientView view,
      int strangerMillis) {
    this.receiver = receiver;
    this.channel = channel;
    this.out = out;
    this.all = all;
    this.view = view;
    this.strangerMillis = strangerMillis;
  }

  @Override
  public void channelActive(ChannelHandlerContext context) {
    var _ =
        context
            .executor()
            .schedule(
                () -> {
                  if (!connectSeen) {
                    var _ = context.close();
                  }
                },
                strangerMillis,
                TimeUnit.MILLISECONDS);
    context.fireChannelActive();
  }

  @Override
  public void channelRead(ChannelHandlerContext context, Object message) {
    view.received();
    if (message instanceof ClientFrameDecoder.Asked word) {
      wordSeen = true;
      receiver.word(word);
      return;
    }
    switch (codec.decode((byte[]) message)) {
      case Decoded.Request(ClientRequest request) -> {
        connectSeen = true;
        ClientRequest known =
            request instanceof ClientRequest.Connect connect ? known(context, connect) : request;
        view.asked(known);
        receiver.request(known);
        readOn();
      }
      case Decoded.Sasl(byte[] answer) -> {
        out.add(answer);
        readOn();
      }
      case Decoded.Malformed(String reason) -> {
        complain(reason);
        var _ = context.close();
      }
    }
  }

  /** With what its connection says of the client. */
  private static ClientRequest known(ChannelHandlerContext context, ClientRequest.Connect connect) {
    List<String> identities = new ArrayList<>(Tls.identities(context.channel()));
    if (context.channel().remoteAddress() instanceof InetSocketAddress address) {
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
    all.forget(later);
    count(0);
    receiver.closed();
  }

  @Override
  public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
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

  private void readOn() {
    if (channel.isActive()) {
      count(codec.outstandingBytes());
    }
    boolean mayGoOn =
        connectSeen == connectAnswered
            && !codec.saturated()
            && channel.isWritable()
            && all.mayGoOn(later);
    if (channel.config().isAutoRead() != mayGoOn) {
      channel.config().setAutoRead(mayGoOn);
    }
  }

  private void complain(String why) {
    COMPLAINTS.warn("closing a client at " + ClientView.host(channel), why);
  }
}
