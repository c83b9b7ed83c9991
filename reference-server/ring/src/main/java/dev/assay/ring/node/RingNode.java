package dev.assay.ring.node;

import dev.assay.ring.admin.TestedRing;
import dev.assay.ring.link.SocketTransport;
import dev.assay.ring.router.Router;
import dev.assay.ring.router.RouterSettings;
import dev.assay.server.broadcast.AtomicBroadcast;
import dev.assay.server.bug.SeededBug;
import dev.assay.server.runtime.ServerConfig;
import dev.assay.server.runtime.ServerProcess;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.ChannelPromise;
import io.netty.handler.codec.ByteToMessageDecoder;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A node of a {@link TestedRing}: one server of each ensemble and a router. The router's port also
 * accepts two harness commands: {@code srvr}, and {@code move VERSION} with a line feed, which runs
 * {@link TestedRing#change} in this process so that faults affect it too.
 */
public final class RingNode {
  private static final Logger LOG = LoggerFactory.getLogger(RingNode.class);
  private static final int FAULT = 70;
  private static final int MOST_CLIENTS = 1_000;

  private final List<ServerProcess> servers = new ArrayList<>();
  private final Map<String, String> addresses = new TreeMap<>();
  private final Set<SeededBug> bugs = EnumSet.noneOf(SeededBug.class);
  private final TestedRing ring;

  private RingNode(List<String> ensembles) {
    for (int at = 0; at < ensembles.size(); at += 2) {
      int ensemble = servers.size() + 1;
      ServerConfig config = ServerConfig.load(Path.of(ensembles.get(at)));
      bugs.addAll(config.core().bugs());
      servers.add(ServerProcess.start(config, line -> LOG.info("e{}: {}", ensemble, line)));
      String[] reached = ensembles.get(at + 1).split(",", -1);
      for (int node = 1; node <= reached.length; node++) {
        addresses.put(TestedRing.server(ensemble, node), reached[node - 1]);
      }
    }
    ring = new TestedRing(servers.size(), addresses.size() / servers.size());
  }

  /**
   * Runs until a server stops. Arguments: the router's host and port, then for each ensemble the
   * local {@code zoo.cfg} and its servers' client addresses, comma-separated in node order.
   */
  public static void main(String[] arguments) {
    try {
      RingNode node = new RingNode(List.of(arguments).subList(2, arguments.length));
      System.err.println(
          "the server has stopped: " + node.serve(arguments[0], Integer.parseInt(arguments[1])));
    } catch (IOException | RuntimeException failed) {
      System.err.println("the node failed to start: " + failed.getMessage());
    }
    System.exit(FAULT);
  }

  private String serve(String host, int port) throws IOException {
    bugs.forEach(bug -> LOG.warn("SEEDED BUG ON: {}", bug.word()));
    var _ =
        Router.start(
            new RouterSettings(host, port, ring.firstServers(), MOST_CLIENTS),
            new Router.Host(
                bugs, this::address, channel -> channel.pipeline().addLast(new Commands())));
    CompletableFuture<Optional<String>> first = new CompletableFuture<>();
    for (ServerProcess server : servers) {
      var _ = server.ended().thenAccept(first::complete);
    }
    return first.join().orElse("closed");
  }

  private String address(String server) {
    return addresses.getOrDefault(server, server);
  }

  /** The status of the first ensemble's server, once no local server is still looking. */
  private String status() {
    List<AtomicBroadcast.Status> all = servers.stream().map(ServerProcess::status).toList();
    AtomicBroadcast.Status told =
        all.stream()
            .filter(each -> each.mode().equals("looking"))
            .findFirst()
            .orElse(all.getFirst());
    return "Mode: " + told.mode() + "\nEpoch: " + told.epoch();
  }

  private String move(long known) {
    String outcome =
        SocketTransport.with(
            this::address, transport -> ring.change(transport, known, bugs, LOG::debug));
    LOG.info("join or leave requested at ring version {}; result: {}", known, outcome);
    return outcome;
  }

  /** Takes over a connection that begins with a letter, which no frame does. */
  private final class Commands extends ByteToMessageDecoder {
    private static final int MOST_BYTES = 32;

    @Override
    protected void decode(ChannelHandlerContext context, ByteBuf in, List<Object> out) {
      if (in.getByte(in.readerIndex()) == 0) {
        context.pipeline().remove(this);
        return;
      }
      String text = in.toString(StandardCharsets.US_ASCII);
      if (text.equals("srvr")) {
        answer(context, in, RingNode.this::status);
      } else if (text.matches("move \\d{1,18}\n")) {
        answer(context, in, () -> move(Long.parseLong(text.replaceAll("\\D", ""))));
      } else if (text.length() > MOST_BYTES) {
        var _ = context.close();
      }
    }

    private void answer(ChannelHandlerContext context, ByteBuf in, Supplier<String> work) {
      in.skipBytes(in.readableBytes());
      // Otherwise the router would close the connection as idle.
      context
          .pipeline()
          .addAfter(
              context.name(),
              null,
              new ChannelOutboundHandlerAdapter() {
                @Override
                public void close(ChannelHandlerContext ignored, ChannelPromise promise) {
                  var _ = promise.trySuccess();
                }
              });
      var _ =
          CompletableFuture.supplyAsync(work, Thread::startVirtualThread)
              .exceptionally(String::valueOf)
              .thenAccept(text -> {
                var _ =
                    context
                        .writeAndFlush(Unpooled.copiedBuffer(text + "\n", StandardCharsets.UTF_8))
                        .addListener(_ -> {
                          var _ = context.close();
                        });
              });
    }
  }
}
