package dev.assay.systems.nats;

import dev.assay.core.machine.Machine;
import dev.assay.core.machine.Sockets;
import dev.assay.plugin.OperationClient;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * A client for virtual time, where the library's threads and sockets cannot be used. It makes one
 * request of JetStream's API at a time.
 */
final class WireClient implements OperationClient, BucketCalls.Bucket, StreamCalls.Messages {
  private static final int NO_MESSAGE = 10037;
  private static final int LONGEST = 16 << 20;
  private static final String KEYS = "$KV." + BucketCalls.BUCKET + ".";

  private final Machine machine = Machine.current();
  private final String inbox = "_INBOX." + machine.uniqueName() + ".";
  private final StreamCalls.Operations stream = new StreamCalls.Operations(this);
  private final Socket socket;
  private final InputStream in;
  private final int replicas;
  private int requests;

  WireClient(String address, int replicas) throws IOException {
    this.replicas = replicas;
    this.socket = Sockets.connect(address, (int) NatsClient.LIMIT.toMillis());
    this.in = new BufferedInputStream(socket.getInputStream());
    try {
      var _ = line();
      send(
          "CONNECT {\"verbose\":false,\"headers\":true,\"no_responders\":true}\r\nSUB "
              + inbox
              + "* 1");
    } catch (IOException e) {
      socket.close();
      throw e;
    }
  }

  @Override
  public @Nullable Object call(String f, String key, @Nullable Object value) throws Exception {
    if (!f.equals(SET_UP)) {
      return NatsClient.OF_STREAMS.contains(f)
          ? stream.call(f, key, value)
          : BucketCalls.call(this, f, key, value);
    }
    if (NatsClient.STREAM_WORKLOADS.contains(String.valueOf(value))) {
      create(StreamCalls.STREAM, StreamCalls.STREAM + ".*", "");
    } else {
      String bucket =
          ",\"max_msgs_per_subject\":1,\"discard\":\"new\",\"allow_rollup_hdrs\":true,"
              + "\"deny_delete\":true,\"allow_direct\":true";
      create(BucketCalls.STREAM, KEYS + ">", bucket);
    }
    return null;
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
    String asked = "{\"last_by_subj\":\"%s%s\"}".formatted(KEYS, key);
    JsonNode answer = request("$JS.API.STREAM.MSG.GET." + BucketCalls.STREAM, "", asked);
    return errorCode(answer) == NO_MESSAGE ? null : stored(answer);
  }

  @Override
  public long put(String key, String value) throws IOException {
    return publish(KEYS + key, value);
  }

  @Override
  public boolean update(String key, String value, long revision) throws IOException {
    JsonNode answer =
        request(KEYS + key, "Nats-Expected-Last-Subject-Sequence: " + revision, value);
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

  @Override
  public List<String> upTo(String subject, long mark) throws IOException {
    List<String> texts = new ArrayList<>();
    for (long sequence = 0; sequence < mark; ) {
      StreamCalls.Stored next = next(subject, sequence + 1);
      if (next.sequence() <= sequence) {
        throw new IOException("the stream went back to message " + next.sequence());
      }
      sequence = next.sequence();
      texts.add(next.text());
    }
    return texts;
  }

  /** Skips the late replies to earlier requests. */
  private JsonNode request(String subject, String header, String body) throws IOException {
    String reply = inbox + ++requests;
    String head = header.isEmpty() ? "" : "NATS/1.0\r\n" + header + "\r\n\r\n";
    String sizes = (head.isEmpty() ? "" : head.length() + " ") + (head.length() + body.length());
    send(
        "%s %s %s %s\r\n%s%s"
            .formatted(head.isEmpty() ? "PUB" : "HPUB", subject, reply, sizes, head, body));
    long deadline = machine.nanos() + NatsClient.LIMIT.toNanos();
    while (machine.nanos() - deadline < 0) {
      List<String> words = List.of(line().split(" +", -1));
      if (words.getFirst().equals("PING")) {
        send("PONG");
      } else if (words.getFirst().matches("H?MSG") && words.getLast().matches("\\d{1,7}")) {
        String text =
            new String(in.readNBytes(Integer.parseInt(words.getLast())), StandardCharsets.UTF_8);
        if (words.get(1).equals(reply)) {
          return parse(text);
        }
      }
    }
    throw new IOException("no reply in time");
  }

  private static JsonNode parse(String text) throws IOException {
    try {
      return JsonMapper.shared().readTree(text);
    } catch (JacksonException _) {
      throw new IOException(
          text.startsWith("NATS/1.0 503") ? "no responders" : "the reply is not JSON");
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
    socket.close();
  }
}
