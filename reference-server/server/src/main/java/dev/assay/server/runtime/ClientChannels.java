package dev.assay.server.runtime;

import dev.assay.server.client.ClientReply;
import dev.assay.server.client.ClientRequest;
import dev.assay.server.env.Event;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.socket.SocketChannel;
import io.netty.util.CharsetUtil;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The client connections. Used only on the loop thread, where it also delivers events. */
final class ClientChannels {
  private static final Logger LOG = LoggerFactory.getLogger(ClientChannels.class);
  private static final RareLog COMPLAINTS = new RareLog(LOG);
  private static final long CLOSE_MILLIS = 5_000;
  private static final long MOST_BYTES = Runtime.getRuntime().maxMemory() / 16;

  /** Extra connections beyond the limit, reserved for four-letter words. */
  private static final int SPARE = 16;

  private final ServerConfig.Limits limits;
  private final Network network;
  private final NodeLoop loop;
  private final Consumer<Event> events;
  private final BiConsumer<ClientHandler.Asked, Consumer<String>> words;
  private final Map<Long, Connection> known = new HashMap<>();
  private final RequestMemory requests = new RequestMemory(MOST_BYTES);
  private final Map<Channel, ClientView> open = new LinkedHashMap<>();
  private final Map<String, Integer> hosts = new HashMap<>();
  final ClientView.Traffic traffic = new ClientView.Traffic();
  private long lastId;
  private long wordBytes;

  /** {@code events} runs on the loop thread; {@code words} may answer asynchronously. */
  ClientChannels(
      ServerConfig.Limits limits,
      Network network,
      Consumer<Event> events,
      BiConsumer<ClientHandler.Asked, Consumer<String>> words) {
    this.limits = limits;
    this.network = network;
    this.loop = network.loop;
    this.events = events;
    this.words = words;
  }

  /** Starts to accept clients and returns the port; throws {@link StartFailure}. */
  int listen(Address address, Optional<Tls> tls) {
    return network.listen(
        address,
        "clients",
        channel -> {
          channel.config().setAllowHalfClosure(true);
          tls.ifPresent(each -> each.accept(channel));
          accept(channel);
        });
  }

  void reply(long connection, ClientReply reply) {
    Connection to = known.get(connection);
    if (to != null) {
      to.handler.reply(reply);
    }
  }

  long unsentBytes(long connection) {
    Connection to = known.get(connection);
    return to == null ? 0 : to.handler.out.unsent();
  }

  /** Closes a connection after the replies that the socket has taken; drops the rest. */
  void close(long connection) {
    Connection ended = known.remove(connection);
    if (ended != null) {
      ended.handler.out.dropBacklog();
      closeAfter(ended.channel, "");
    }
  }

  Collection<ClientView> views() {
    return open.values();
  }

  private void accept(SocketChannel channel) {
    String host = ClientView.host(channel);
    int ofHost = hosts.merge(host, 1, Integer::sum);
    ClientView view = new ClientView(channel, traffic);
    open.put(channel, view);
    var _ =
        channel
            .closeFuture()
            .addListener(_ -> {
              open.remove(channel);
              hosts.computeIfPresent(host, (_, count) -> count == 1 ? null : count - 1);
            });
    boolean full = open.size() > limits.clientConnections();
    boolean onlyWords = full || ofHost > limits.connectionsPerHost();
    if (onlyWords) {
      COMPLAINTS.warn(
          "rejecting clients" + (full ? "" : " from " + host),
          full
              ? "the connection limit is reached: maxCnxns=" + limits.clientConnections()
              : "the limit per host is reached: maxClientCnxns=" + limits.connectionsPerHost());
    }
    if (open.size() > limits.clientConnections() + SPARE) {
      var _ = channel.close();
      return;
    }
    channel.pipeline().addLast(new Connection(++lastId, channel, view, onlyWords).handler);
  }

  private void closeAfter(Channel channel, String lastWords) {
    var _ =
        channel
            .writeAndFlush(Unpooled.copiedBuffer(lastWords, CharsetUtil.UTF_8))
            .addListener(ChannelFutureListener.CLOSE);
    loop.after(
        CLOSE_MILLIS,
        () -> {
          var _ = channel.close();
        });
  }

  /** Passes one client's events to the node. */
  final class Connection {
    private final long id;
    private final Channel channel;
    private final ClientHandler handler;
    private final boolean onlyWords;
    private boolean introduced;

    Connection(long id, Channel channel, ClientView view, boolean onlyWords) {
      this.id = id;
      this.channel = channel;
      this.onlyWords = onlyWords;
      this.handler = new ClientHandler(this, channel, loop, requests, view, limits);
    }

    void request(ClientRequest request) {
      if (onlyWords) {
        var _ = channel.close();
        return;
      }
      if (!introduced) {
        introduced = true;
        known.put(id, this);
      }
      post(new Event.FromClient(id, request));
    }

    /** The socket has taken queued replies. */
    void read() {
      post(new Event.ClientRead(id));
    }

    private void post(Event event) {
      loop.post(() -> {
        if (known.containsKey(id)) {
          events.accept(event);
        }
      });
    }

    /** The number of open client connections. */
    int peers() {
      return open.size();
    }

    void word(ClientHandler.Asked word) {
      words.accept(word, text -> loop.post(() -> answer(text)));
    }

    /** A long answer, such as that of {@code dump}, is refused while too many are unread. */
    private void answer(String text) {
      boolean refused = text.length() > ClientHandler.SMALL_BYTES && wordBytes > MOST_BYTES / 2;
      String sent = refused ? "Too many large responses are being sent; try again.\n" : text;
      int bytes = sent.length();
      wordBytes += bytes;
      var _ = channel.closeFuture().addListener(_ -> wordBytes -= bytes);
      closeAfter(channel, sent);
    }

    void closed() {
      loop.post(() -> {
        if (known.remove(id) != null) {
          events.accept(new Event.ClientGone(id));
        }
      });
    }
  }
}
