package dev.assay.systems.nats;

import dev.assay.core.machine.Machine;
import dev.assay.core.run.ErrorText;
import dev.assay.core.spi.ClientSecurity;
import dev.assay.core.spi.Cluster.NodeStatus;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * Asks a server for the leader. This runs many times a second, so it speaks the protocol directly:
 * a connection of the client library starts five threads.
 */
final class ServerStatus implements AutoCloseable {
  private static final JsonMapper MAPPER =
      JsonMapper.builder().disable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS).build();
  private static final int OWN_MILLIS = 500;
  private static final int RUNNING_MILLIS = 1_000;
  private static final int LOGIN_MILLIS = 5_000;
  private static final int MOST_LINES = 10;
  private static final String SYSTEM_LOGIN =
      "CONNECT {\"verbose\":false,\"user\":\"sys\",\"pass\":\"sys\"}";
  private static final String ASKED = "{\"accounts\":true,\"streams\":true}";

  private Socket socket;
  private BufferedReader in = new BufferedReader(BufferedReader.nullReader());

  private ServerStatus() throws IOException {
    socket = Machine.current().socket();
  }

  /** Asks a server that Assay has started for its own view, on the system account. */
  static NodeStatus ask(String host, int port) {
    try (ServerStatus server = new ServerStatus()) {
      String id = server.connect(host, port, OWN_MILLIS).path("server_id").asString("");
      server.send(SYSTEM_LOGIN);
      return of(server.request("$SYS.REQ.SERVER." + id + ".JSZ", ASKED));
    } catch (IOException | JacksonException e) {
      return new NodeStatus(false, "", -1, ErrorText.of(e));
    }
  }

  /** Asks a server of a running cluster with client credentials, not the system account. */
  static NodeStatus ask(String host, int port, ClientSecurity security, String stream) {
    try (ServerStatus server = new ServerStatus()) {
      JsonNode info = server.logIn(host, port, security, RUNNING_MILLIS);
      String own = info.path("server_name").asString("");
      if (!info.has("cluster")) {
        return new NodeStatus(true, "standalone", -1, own);
      }
      JsonNode answer = server.request("$JS.API.STREAM.INFO." + stream, "");
      if (answer.at("/error/err_code").asInt(0) == StreamCalls.NO_SUCH_STREAM) {
        return new NodeStatus(true, "serving", -1, "the stream does not exist yet");
      }
      return led(own, answer.at("/cluster/leader").asString(""));
    } catch (IOException | JacksonException e) {
      return new NodeStatus(false, "", -1, ErrorText.of(e));
    }
  }

  /** Logs in, and returns whether the server is part of a cluster. */
  static boolean clustered(String host, int port, ClientSecurity security) throws IOException {
    try (ServerStatus server = new ServerStatus()) {
      return server.logIn(host, port, security, LOGIN_MILLIS).has("cluster");
    } catch (JacksonException _) {
      throw new IOException("it does not speak the NATS protocol");
    }
  }

  /** Uses the leader of the run's one stream, or the metadata leader until that exists. */
  static NodeStatus of(JsonNode answer) {
    String own = answer.at("/server/name").asString("");
    if (!answer.path("server").has("cluster")) {
      return new NodeStatus(true, "standalone", -1, own);
    }
    String leader = answer.at("/data/meta_cluster/leader").asString("");
    for (JsonNode streams : answer.findValues("stream_detail")) {
      leader = streams.at("/0/cluster/leader").asString("");
      // After a restart, a node names itself until the stream has joined its Raft group.
      leader = leader.equals(own) && streams.at("/0/cluster/replicas").isEmpty() ? "" : leader;
    }
    return led(own, leader);
  }

  private static NodeStatus led(String own, String leader) {
    String mode = leader.isEmpty() ? "looking" : leader.equals(own) ? "leader" : "follower";
    return new NodeStatus(true, mode, -1, leader.isEmpty() ? "no leader" : leader + " leads");
  }

  /** Returns the server's greeting. */
  private JsonNode logIn(String host, int port, ClientSecurity security, int millis)
      throws IOException {
    JsonNode info = connect(host, port, millis);
    boolean required = info.path("tls_required").asBoolean(false);
    if (security.tls().isPresent()) {
      if (!required && !info.path("tls_available").asBoolean(false)) {
        throw new IOException("the server offers no TLS");
      }
      socket = security.tls().get().handshake(socket, host);
      in = reader();
    } else if (required) {
      throw new IOException("the server requires TLS");
    }
    send("CONNECT " + login(security) + "\r\nPING");
    var _ = await("PONG");
    return info;
  }

  /** The fields of {@code CONNECT}. */
  static ObjectNode login(ClientSecurity security) {
    ObjectNode connect = MAPPER.createObjectNode().put("verbose", false);
    if (!security.user().isEmpty()) {
      connect.put("user", security.user()).put("pass", security.password());
    } else if (!security.password().isEmpty()) {
      connect.put("auth_token", security.password());
    }
    return connect;
  }

  private JsonNode connect(String host, int port, int millis) throws IOException {
    socket.connect(new InetSocketAddress(host, port), millis);
    socket.setSoTimeout(millis);
    in = reader();
    return MAPPER.readTree(await("INFO "));
  }

  private JsonNode request(String subject, String body) throws IOException {
    String inbox = "_INBOX." + Machine.current().uniqueName();
    send("SUB %1$s 1\r\nPUB %2$s %1$s %3$s\r\n%4$s".formatted(inbox, subject, body.length(), body));
    var _ = await("MSG ");
    return MAPPER.readTree(in);
  }

  /**
   * A connection for further requests. The user {@code sys} is that of a server that Assay started.
   */
  static ServerStatus open(String host, int port, ClientSecurity security, boolean sys)
      throws IOException {
    ServerStatus server = new ServerStatus();
    try {
      if (sys) {
        var _ = server.connect(host, port, LOGIN_MILLIS);
        server.send(SYSTEM_LOGIN);
      } else {
        var _ = server.logIn(host, port, security, LOGIN_MILLIS);
      }
      return server;
    } catch (IOException | JacksonException e) {
      server.close();
      throw e;
    }
  }

  /** A message; {@code replyTo} may be empty. Its body has one character for each byte. */
  record Message(String subject, String replyTo, String body) {}

  /** The next message of any subscription. */
  Message next() throws IOException {
    String[] words = await("MSG ").strip().split(" +", -1);
    String size = words[words.length - 1];
    if (!size.matches("\\d{1,7}")) {
      throw new IOException("the server sent a malformed message");
    }
    char[] body = new char[Integer.parseInt(size)];
    for (int at = 0; at < body.length; ) {
      int count = in.read(body, at, body.length - at);
      if (count < 0) {
        throw new IOException("the server closed the connection");
      }
      at += count;
    }
    return new Message(words[0], words.length > 3 ? words[2] : "", new String(body));
  }

  /** Sizes in the protocol count bytes, so each byte must be one character. */
  private BufferedReader reader() throws IOException {
    return new BufferedReader(
        new InputStreamReader(socket.getInputStream(), StandardCharsets.ISO_8859_1));
  }

  void send(String lines) throws IOException {
    socket.getOutputStream().write((lines + "\r\n").getBytes(StandardCharsets.UTF_8));
  }

  /** Returns the rest of the first line that begins with the word. */
  private String await(String word) throws IOException {
    for (int count = 0; count < MOST_LINES; count++) {
      String line = in.readLine();
      if (line == null || line.startsWith("-ERR")) {
        throw new IOException(line == null ? "the server closed the connection" : line);
      }
      if (line.startsWith(word)) {
        return line.substring(word.length());
      }
    }
    throw new IOException("the server did not send " + word.strip());
  }

  @Override
  public void close() throws IOException {
    socket.close();
  }
}
