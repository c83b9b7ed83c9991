package dev.assay.systems.nats;

import dev.assay.core.spi.Cluster.NodeStatus;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.atomic.AtomicLong;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Asks one server for its own view, on the system account. This happens many times a second, and so
 * by a few lines of the protocol: a connection of the client library starts five threads.
 */
final class ServerStatus {
  private static final JsonMapper MAPPER =
      JsonMapper.builder().disable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS).build();
  private static final int MILLIS = 500;
  private static final int MOST_LINES = 10;
  private static final String ASKED = "{\"accounts\":true,\"streams\":true}";
  private static final AtomicLong INBOXES = new AtomicLong();

  private ServerStatus() {}

  static NodeStatus ask(String host, int port) {
    try (Socket socket = new Socket()) {
      socket.connect(new InetSocketAddress(InetAddress.getByName(host), port), MILLIS);
      socket.setSoTimeout(MILLIS);
      BufferedReader in =
          new BufferedReader(
              new InputStreamReader(socket.getInputStream(), StandardCharsets.UTF_8));
      String id =
          MAPPER
              .readTree(String.valueOf(in.readLine()).replaceFirst("^INFO", ""))
              .path("server_id")
              .asString("");
      socket
          .getOutputStream()
          .write(
              questionLines("assay." + INBOXES.incrementAndGet(), id, ASKED.length(), ASKED)
                  .getBytes(StandardCharsets.UTF_8));
      for (int line = 0; line < MOST_LINES; line++) {
        if (String.valueOf(in.readLine()).startsWith("MSG ")) {
          return of(MAPPER.readTree(in));
        }
      }
      return new NodeStatus(false, "", -1, "no answer on the system account");
    } catch (IOException | JacksonException e) {
      return new NodeStatus(false, "", -1, e.toString());
    }
  }

  /** A run uses one stream, whose leader counts; until there is one, that of the metadata. */
  static NodeStatus of(JsonNode answer) {
    String own = answer.at("/server/name").asString("");
    if (!answer.path("server").has("cluster")) {
      return new NodeStatus(true, "standalone", -1, own);
    }
    String leader = answer.at("/data/meta_cluster/leader").asString("");
    for (JsonNode streams : answer.findValues("stream_detail")) {
      leader = streams.at("/0/cluster/leader").asString("");
    }
    return led(own, leader);
  }

  static NodeStatus led(String own, String leader) {
    String mode = leader.isEmpty() ? "looking" : leader.equals(own) ? "leader" : "follower";
    return new NodeStatus(true, mode, -1, leader.isEmpty() ? "no leader" : leader + " leads");
  }

  private static String questionLines(String inbox, String server, int length, String body) {
    return """
    CONNECT {"verbose":false,"user":"sys","pass":"sys"}\r
    SUB %1$s 1\r
    PUB $SYS.REQ.SERVER.%2$s.JSZ %1$s %3$s\r
    %4$s\r
    """
        .formatted(inbox, server, length, body);
  }
}
