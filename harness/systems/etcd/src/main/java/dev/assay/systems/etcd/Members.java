package dev.assay.systems.etcd;

import dev.assay.core.machine.Machine;
import dev.assay.core.machine.Sockets;
import dev.assay.core.spi.SystemUnderTest.Membership;
import dev.assay.core.spi.SystemUnderTest.NodePlan;
import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Changes cluster membership through the JSON gateway of etcd's cluster service. */
final class Members implements Membership {
  private static final Duration LIMIT = Duration.ofSeconds(2);
  private static final int LONGEST = 1 << 20;
  private static final Pattern RESPONSE = Pattern.compile("(?s)HTTP/\\S+ (\\d{3}).*?\r\n\r\n(.*)");

  /** A node with this file in its folder joins an existing cluster. */
  private static final String JOINS = "joins";

  private static final int OK = 200;

  /** The value of {@code initial-cluster-state} for a node without data. */
  static String initialState(NodePlan plan) {
    return Files.exists(plan.folder().resolve(JOINS)) ? "existing" : "new";
  }

  @Override
  public List<String> members(NodePlan asked) throws IOException, InterruptedException {
    Map<String, String> ids = ids(asked);
    return asked.numbers().keySet().stream()
        .filter(node -> ids.containsKey(EtcdSystem.peerUrl(asked, node)))
        .toList();
  }

  /** Member ids by peer URL. A linearizable read first brings the node's list up to date. */
  private static Map<String, String> ids(NodePlan asked) throws IOException, InterruptedException {
    var _ = post(asked, "kv/range", Map.of("key", "AA=="));
    return parse(post(asked, "cluster/member/list", Map.of()));
  }

  static Map<String, String> parse(String json) throws IOException {
    Map<String, String> ids = new TreeMap<>();
    try {
      for (JsonNode member : JsonMapper.shared().readTree(json).path("members")) {
        member
            .path("peerURLs")
            .forEach(url -> ids.put(url.asString(), member.path("ID").asString()));
      }
    } catch (JacksonException e) {
      throw new IOException("the member list is malformed: " + e.getOriginalMessage(), e);
    }
    return ids;
  }

  @Override
  public void leave(NodePlan member, NodePlan asked) throws IOException, InterruptedException {
    String id = ids(asked).get(EtcdSystem.peerUrl(asked, member.name()));
    if (id != null) {
      var _ = post(asked, "cluster/member/remove", Map.of("ID", id));
    }
  }

  @Override
  public void join(NodePlan member, NodePlan asked) throws IOException, InterruptedException {
    Files.writeString(
        member.folder().resolve(JOINS),
        "This node joins an existing cluster.\n",
        StandardOpenOption.CREATE,
        LinkOption.NOFOLLOW_LINKS);
    String url = EtcdSystem.peerUrl(asked, member.name());
    if (!ids(asked).containsKey(url)) {
      var _ = post(asked, "cluster/member/add", Map.of("peerURLs", List.of(url)));
    }
  }

  private static String post(NodePlan asked, String what, Map<String, ?> request)
      throws IOException, InterruptedException {
    String body = JsonMapper.shared().writeValueAsString(request);
    Answer answer = send("http://127.0.0.1:" + asked.clientPort(), what, body, LIMIT);
    if (answer.status() != OK) {
      throw new IOException(asked.name() + ": " + what + ": " + answer.body());
    }
    return answer.body();
  }

  record Answer(int status, String body) {}

  /** Calls a service of etcd's JSON gateway. */
  static Answer send(String url, String what, String body, Duration limit)
      throws IOException, InterruptedException {
    if (Machine.current().isVirtual()) {
      return sendPlainly(URI.create(url).getAuthority(), what, body, limit);
    }
    HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(url + "/v3/" + what));
    HttpResponse<String> answer =
        Http.CLIENT.send(
            request.timeout(limit).POST(BodyPublishers.ofString(body)).build(),
            BodyHandlers.ofString());
    return new Answer(answer.statusCode(), answer.body());
  }

  /** With HTTP 1.0, the body ends with the connection. */
  private static Answer sendPlainly(String address, String what, String body, Duration limit)
      throws IOException {
    try (Socket socket = Sockets.connect(address, (int) limit.toMillis())) {
      String request =
          "POST /v3/%s HTTP/1.0\r\nContent-Length: %s\r\n\r\n%s"
              .formatted(what, body.length(), body);
      socket.getOutputStream().write(request.getBytes(StandardCharsets.UTF_8));
      String text = new String(socket.getInputStream().readNBytes(LONGEST), StandardCharsets.UTF_8);
      Matcher answer = RESPONSE.matcher(text);
      if (!answer.matches()) {
        throw new IOException("the member's answer is not HTTP");
      }
      return new Answer(Integer.parseInt(answer.group(1)), answer.group(2));
    }
  }

  /** Created at its first use, since it starts threads. */
  private static final class Http {
    static final HttpClient CLIENT =
        HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).connectTimeout(LIMIT).build();
  }
}
