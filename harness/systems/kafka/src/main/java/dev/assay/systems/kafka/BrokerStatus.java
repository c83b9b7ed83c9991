package dev.assay.systems.kafka;

import dev.assay.core.run.ErrorText;
import dev.assay.core.spi.Cluster.NodeStatus;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Asks one broker for its own view, with version 4 of the Metadata request. The library's admin
 * client would choose the broker itself.
 */
final class BrokerStatus {
  private static final int MILLIS = 1_000;
  private static final int MOST_BYTES = 1 << 20;
  private static final int METADATA = 3;
  private static final int VERSION = 4;

  private BrokerStatus() {}

  /** Without a topic, the broker has no role. */
  static NodeStatus ask(String host, int port, BrokerIdentity identity, String topic) {
    try (Socket socket = new Socket()) {
      socket.connect(new InetSocketAddress(host, port), MILLIS);
      socket.setSoTimeout(MILLIS);
      socket.getOutputStream().write(request(topic));
      DataInputStream in = new DataInputStream(socket.getInputStream());
      byte[] response = in.readNBytes(Math.clamp(in.readInt(), 0, MOST_BYTES));
      return parse(new DataInputStream(new ByteArrayInputStream(response)), identity);
    } catch (IOException e) {
      return new NodeStatus(false, "", -1, ErrorText.of(e));
    }
  }

  private static byte[] request(String topic) throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    DataOutputStream out = new DataOutputStream(bytes);
    out.writeShort(METADATA);
    out.writeShort(VERSION);
    out.writeInt(1); // correlation id
    out.writeUTF("assay");
    out.writeInt(topic.isEmpty() ? 0 : 1);
    if (!topic.isEmpty()) {
      out.writeUTF(topic);
    }
    out.writeBoolean(false); // creates no topic
    return ByteBuffer.allocate(Integer.BYTES + bytes.size())
        .putInt(bytes.size())
        .put(bytes.toByteArray())
        .array();
  }

  private static NodeStatus parse(DataInputStream in, BrokerIdentity identity) throws IOException {
    in.skipNBytes(2L * Integer.BYTES); // correlation id, throttle time
    Map<Integer, BrokerAddress> brokers = new TreeMap<>();
    for (int left = in.readInt(); left > 0; left--) {
      brokers.put(in.readInt(), new BrokerAddress(in.readUTF(), in.readInt()));
      skipText(in); // rack
    }
    skipText(in); // cluster id
    in.skipNBytes(Integer.BYTES); // controller
    List<Integer> candidates = identity.candidates(brokers);
    return candidates.size() == 1
        ? role(in, candidates.getFirst())
        : status(
            "looking",
            "cannot find %s among the registered brokers %s"
                .formatted(identity.expected(), brokers));
  }

  /** Reads the rest of the response, which describes the topic. */
  private static NodeStatus role(DataInputStream in, int own) throws IOException {
    if (in.readInt() == 0) {
      return status("serving", "the topic has not been created yet");
    }
    short error = in.readShort();
    skipText(in); // name
    in.skipNBytes(1); // whether it is internal
    for (int left = in.readInt(); left > 0; left--) {
      in.skipNBytes(Short.BYTES); // error
      int partition = in.readInt();
      int leader = in.readInt();
      boolean replica = lists(in, own);
      boolean inSync = lists(in, own);
      if (partition == 0) {
        return leader < 0 || (replica && !inSync)
            ? status("looking", "not in sync with a leader")
            : status(leader == own ? "leader" : "follower", "broker " + leader + " leads");
      }
    }
    return status("looking", "the topic's metadata has error " + error);
  }

  private static NodeStatus status(String mode, String detail) {
    return new NodeStatus(true, mode, -1, detail);
  }

  private static boolean lists(DataInputStream in, int id) throws IOException {
    boolean found = false;
    for (int left = in.readInt(); left > 0; left--) {
      found |= in.readInt() == id;
    }
    return found;
  }

  private static void skipText(DataInputStream in) throws IOException {
    in.skipNBytes(Math.max(0, in.readShort()));
  }
}
