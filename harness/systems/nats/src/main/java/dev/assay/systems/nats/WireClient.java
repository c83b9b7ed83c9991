package dev.assay.systems.nats;

import dev.assay.core.machine.Machine;
import dev.assay.core.machine.Sockets;
import dev.assay.core.spi.ClientSecurity;
import dev.assay.plugin.NotDoneException;
import dev.assay.plugin.OperationClient;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * A client for virtual time, where the library's threads and sockets cannot be used. It makes one
 * request of JetStream's API at a time.
 */
final class WireClient implements OperationClient, BucketCalls.Bucket, StreamCalls.Messages {
  private static final int LONGEST = 16 << 20;

  /** How the headers of a reply begin if they hold an error code. */
  private static final String STATUS = "NATS/1.0 ";

  private static final String NAMES =
      "(?<subject>\\S+) +(?<subscription>\\S+) +(?:(?<reply>\\S+) +)?";
  private static final Pattern PLAIN =
      Pattern.compile("MSG " + NAMES + "(?<headers>)(?<all>\\d{1,7})");
  private static final Pattern WITH_HEADERS =
      Pattern.compile("HMSG " + NAMES + "(?<headers>\\d{1,7}) +(?<all>\\d{1,7})");
  private static final Pattern SEQUENCE = Pattern.compile("\nNats-Sequence: *(\\d{1,18})");

  /** A delivered message's reply subject, with its number in the stream and in the consumer. */
  private static final Pattern DELIVERY =
      Pattern.compile(
          "\\$JS\\.ACK(?:\\.[^.]+){3}(?:(?:\\.[^.]+){2})??"
              + "\\.(\\d{1,18})\\.(\\d{1,18})\\.\\d{19}\\..*");

  private final Machine machine = Machine.current();
  private final String inbox = "_INBOX." + machine.uniqueName() + ".";
  private final StreamCalls.Operations stream = new StreamCalls.Operations(this);
  private final Socket plain;
  private final Socket socket;
  private final int replicas;
  private InputStream in;
  private int requests;
  private boolean hasBucket;
  private boolean directGets;

  /** A message from the server. Absent parts are empty. */
  private record Received(
      String subject, String subscription, String replyTo, String headers, String body) {
    void requireNoStatus() throws IOException {
      if (headers.startsWith(STATUS)) {
        throw new IOException(
            headers.startsWith(STATUS + "503")
                ? "no responders"
                : headers.lines().findFirst().orElseThrow());
      }
    }
  }

  /** {@code host} is the name in the certificate. */
  WireClient(String address, int replicas, ClientSecurity security, String host)
      throws IOException {
    this.replicas = replicas;
    this.plain = Sockets.connect(address, (int) NatsClient.LIMIT.toMillis());
    try {
      in = new BufferedInputStream(plain.getInputStream());
      var _ = line();
      socket = security.secured(plain, host);
      in = socket.equals(plain) ? in : new BufferedInputStream(socket.getInputStream());
      ObjectNode connect = ServerStatus.login(security);
      connect.put("headers", true).put("no_responders", true);
      send("CONNECT " + connect + "\r\nSUB " + inbox + "* 1");
    } catch (IOException e) {
      plain.close();
      throw e;
    }
  }

  @Override
  public @Nullable Object call(String f, String key, @Nullable Object value) throws Exception {
    if (!f.equals(SET_UP)) {
      return NatsClient.OF_STREAMS.contains(f)
          ? stream.call(f, key, value)
          : BucketCalls.call(bucket(), f, key, value);
    }
    if (NatsClient.STREAM_WORKLOADS.contains(String.valueOf(value))) {
      create(StreamCalls.STREAM, StreamCalls.STREAM + ".*", "");
    } else {
      String bucket =
          ",\"max_msgs_per_subject\":1,\"discard\":\"new\",\"allow_rollup_hdrs\":true,"
              + "\"deny_delete\":true,\"allow_direct\":true";
      create(BucketCalls.STREAM, BucketCalls.KEYS + ">", bucket);
    }
    return null;
  }

  /** Looks the bucket up before its first use, as the library does. */
  private BucketCalls.Bucket bucket() throws NotDoneException {
    try {
      if (!hasBucket) {
        directGets =
            succeeded(info(BucketCalls.STREAM)).at("/config/allow_direct").asBoolean(false);
        hasBucket = true;
      }
      return this;
    } catch (IOException e) {
      throw new NotDoneException("no bucket: " + e.getMessage());
    }
  }

  private void create(String name, String subjects, String more) throws IOException {
    if (errorCode(info(name)) == StreamCalls.NO_SUCH_STREAM) {
      String settings =
          "{\"name\":\"%s\",\"subjects\":[\"%s\"],\"num_replicas\":%s%s}"
              .formatted(name, subjects, replicas, more);
      var _ = succeeded(request("$JS.API.STREAM.CREATE." + name, "", settings));
    }
    var _ = succeeded(info(name));
  }

  private JsonNode info(String name) throws IOException {
    return request("$JS.API.STREAM.INFO." + name, "", "");
  }

  private static int errorCode(JsonNode answer) {
    return answer.at("/error/err_code").asInt(0);
  }

  private static JsonNode succeeded(JsonNode answer) throws IOException {
    if (answer.has("error")) {
      throw new IOException(
          answer.at("/error/description").asString("") + " [" + errorCode(answer) + "]");
    }
    return answer;
  }

  private static StreamCalls.Stored stored(JsonNode answer) throws IOException {
    JsonNode message = succeeded(answer).path("message");
    byte[] data = Base64.getDecoder().decode(message.path("data").asString(""));
    return new StreamCalls.Stored(
        message.path("seq").asLong(0), new String(data, StandardCharsets.UTF_8));
  }

  @Override
  public StreamCalls.@Nullable Stored get(String key) throws IOException {
    if (directGets) {
      return getFromAnyReplica(key);
    }
    String asked = "{\"last_by_subj\":\"%s%s\"}".formatted(BucketCalls.KEYS, key);
    JsonNode answer = request("$JS.API.STREAM.MSG.GET." + BucketCalls.STREAM, "", asked);
    return errorCode(answer) == BucketCalls.NO_MESSAGE ? null : stored(answer);
  }

  private StreamCalls.@Nullable Stored getFromAnyReplica(String key) throws IOException {
    Received reply =
        exchange("$JS.API.DIRECT.GET." + BucketCalls.STREAM + "." + BucketCalls.KEYS + key, "", "");
    if (reply.headers.startsWith(STATUS + "404")) {
      return null;
    }
    reply.requireNoStatus();
    Matcher sequence = SEQUENCE.matcher(reply.headers);
    if (!sequence.find()) {
      throw new IOException("the message has no sequence number");
    }
    return new StreamCalls.Stored(Long.parseLong(sequence.group(1)), reply.body);
  }

  @Override
  public long put(String key, String value) throws IOException {
    return publish(BucketCalls.KEYS + key, value);
  }

  @Override
  public void delete(String key) throws IOException {
    var _ = sequence(request(BucketCalls.KEYS + key, "KV-Operation: DEL", ""));
  }

  @Override
  public boolean update(String key, String value, long revision) throws IOException {
    JsonNode answer =
        request(BucketCalls.KEYS + key, "Nats-Expected-Last-Subject-Sequence: " + revision, value);
    return !BucketCalls.CONFLICTS.contains(errorCode(answer)) && sequence(answer) > 0;
  }

  private static long sequence(JsonNode answer) throws IOException {
    long sequence = succeeded(answer).path("seq").asLong(0);
    if (sequence <= 0) {
      throw new IOException("the acknowledgement has no sequence number");
    }
    return sequence;
  }

  @Override
  public void requireStream() throws IOException {
    var _ = succeeded(info(StreamCalls.STREAM));
  }

  @Override
  public long publish(String subject, String text) throws IOException {
    return sequence(request(subject, "", text));
  }

  @Override
  public StreamCalls.Stored next(String subject, long sequence) throws IOException {
    String asked = "{\"seq\":%s,\"next_by_subj\":\"%s\"}".formatted(sequence, subject);
    return stored(request("$JS.API.STREAM.MSG.GET." + StreamCalls.STREAM, "", asked));
  }

  /** As in the library, an ephemeral consumer delivers them, which any replica may host. */
  @Override
  public List<String> upTo(String subject, long mark) throws IOException {
    String subscription = "c" + ++requests;
    String target = inbox + "consumer." + subscription;
    send("SUB " + target + " " + subscription);
    String settings =
        """
        {"stream_name":"%s","config":{"filter_subject":"%s","deliver_subject":"%s",\
        "deliver_policy":"all","ack_policy":"none","max_deliver":1,"num_replicas":1,\
        "mem_storage":true}}\
        """
            .formatted(StreamCalls.STREAM, subject, target);
    String reply = ask("$JS.API.CONSUMER.CREATE." + StreamCalls.STREAM, "", settings);
    List<String> texts = new ArrayList<>();
    for (long sequence = 0; sequence < mark; ) {
      Received next = await(it -> it.subscription.equals(subscription) || it.subject.equals(reply));
      Matcher place = DELIVERY.matcher(next.replyTo);
      if (next.subject.equals(reply)) {
        var _ = succeeded(parse(next));
      } else if (place.matches() && Long.parseLong(place.group(2)) == texts.size() + 1L) {
        sequence = Long.parseLong(place.group(1));
        texts.add(next.body);
      } else {
        throw new IOException("the consumer did not reach message " + mark);
      }
    }
    send("UNSUB " + subscription);
    return texts;
  }

  private JsonNode request(String subject, String header, String body) throws IOException {
    return parse(exchange(subject, header, body));
  }

  private Received exchange(String subject, String header, String body) throws IOException {
    String reply = ask(subject, header, body);
    return await(message -> message.subject.equals(reply));
  }

  /** Returns the subject of the reply. */
  private String ask(String subject, String header, String body) throws IOException {
    String reply = inbox + ++requests;
    String head = header.isEmpty() ? "" : "NATS/1.0\r\n" + header + "\r\n\r\n";
    String sizes = (head.isEmpty() ? "" : head.length() + " ") + (head.length() + body.length());
    send(
        "%s %s %s %s\r\n%s%s"
            .formatted(head.isEmpty() ? "PUB" : "HPUB", subject, reply, sizes, head, body));
    return reply;
  }

  /** Skips other messages, such as the late replies to earlier requests. */
  private Received await(Predicate<Received> wanted) throws IOException {
    long deadline = machine.nanos() + NatsClient.LIMIT.toNanos();
    while (machine.nanos() - deadline < 0) {
      String line = line();
      Matcher message = (line.startsWith("H") ? WITH_HEADERS : PLAIN).matcher(line);
      if (line.equals("PING")) {
        send("PONG");
      } else if (message.matches()) {
        Received received = read(message);
        if (wanted.test(received)) {
          return received;
        }
      }
    }
    throw new IOException("no reply in time");
  }

  private Received read(Matcher message) throws IOException {
    int all = Integer.parseInt(message.group("all"));
    int headers = Math.min(all, Integer.parseInt("0" + message.group("headers")));
    byte[] bytes = in.readNBytes(all);
    if (bytes.length < all) {
      throw new IOException("the server closed the connection");
    }
    return new Received(
        message.group("subject"),
        message.group("subscription"),
        Objects.requireNonNullElse(message.group("reply"), ""),
        new String(bytes, 0, headers, StandardCharsets.UTF_8),
        new String(bytes, headers, all - headers, StandardCharsets.UTF_8));
  }

  private static JsonNode parse(Received reply) throws IOException {
    reply.requireNoStatus();
    try {
      return JsonMapper.shared().readTree(reply.body);
    } catch (JacksonException _) {
      throw new IOException("the reply is not JSON");
    }
  }

  private void send(String lines) throws IOException {
    socket.getOutputStream().write((lines + "\r\n").getBytes(StandardCharsets.UTF_8));
  }

  private String line() throws IOException {
    StringBuilder line = new StringBuilder();
    for (int next = in.read(); next != '\n'; next = in.read()) {
      if (next < 0 || line.length() > LONGEST) {
        throw new IOException(next < 0 ? "the server closed the connection" : "a line is too long");
      }
      line.append((char) next);
    }
    if (line.indexOf("-ERR") == 0) {
      throw new IOException(line.toString().strip());
    }
    return line.toString().strip();
  }

  @Override
  public void close() throws IOException {
    plain.close();
  }
}
