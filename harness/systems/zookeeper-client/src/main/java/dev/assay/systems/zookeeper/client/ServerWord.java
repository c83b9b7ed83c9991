package dev.assay.systems.zookeeper.client;

import dev.assay.core.machine.Machine;
import dev.assay.core.machine.Sockets;
import dev.assay.core.spi.ClientSecurity;
import dev.assay.core.spi.Cluster.NodeStatus;
import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/** Sends the four-letter word {@code srvr} and parses the response. */
final class ServerWord {
  private static final int LIMIT_MILLIS = 1_000;
  private static final int SIZE_MAXIMUM = 64 << 10;

  private ServerWord() {}

  /** The answer to any four-letter word; blocks for about a second at most. */
  static String send(String host, int port, String word, ClientSecurity security)
      throws IOException {
    long deadline = Machine.current().nanos() + LIMIT_MILLIS * 1_000_000L;
    try (Socket plain = Sockets.connect(host + ":" + port, LIMIT_MILLIS)) {
      Socket socket = security.secured(plain, host);
      socket.getOutputStream().write(word.getBytes(StandardCharsets.US_ASCII));
      byte[] answer = new byte[SIZE_MAXIMUM];
      int length = 0;
      InputStream in = socket.getInputStream();
      while (length < answer.length) {
        long leftMillis = Math.ceilDiv(deadline - Machine.current().nanos(), 1_000_000L);
        if (leftMillis <= 0) {
          throw new SocketTimeoutException("incomplete response to " + word);
        }
        socket.setSoTimeout((int) leftMillis);
        int count = in.read(answer, length, answer.length - length);
        if (count < 0) {
          break;
        }
        length += count;
      }
      return new String(answer, 0, length, StandardCharsets.UTF_8);
    }
  }

  static NodeStatus parse(String answer) {
    if (answer.isBlank()) {
      return new NodeStatus(false, "", -1, "its answer to the srvr command is empty");
    }
    // A server without a quorum prints no mode.
    String otherwise = answer.contains("not currently serving") ? "looking" : "";
    Map<String, String> state = new LinkedHashMap<>();
    value(answer, "Zxid").ifPresent(zxid -> state.put("zxid", zxid));
    value(answer, "Node count").ifPresent(count -> state.put("znodes", count));
    return new NodeStatus(
        true, value(answer, "Mode").orElse(otherwise), epoch(answer), answer.strip(), state);
  }

  /** From the {@code Epoch} line, which ZooKeeper lacks, or else the zxid's upper half. */
  private static long epoch(String answer) {
    try {
      Optional<String> epoch = value(answer, "Epoch");
      if (epoch.isPresent()) {
        return Long.parseLong(epoch.get());
      }
      return value(answer, "Zxid").map(zxid -> Long.decode(zxid) >>> 32).orElse(-1L);
    } catch (NumberFormatException _) {
      return -1;
    }
  }

  private static Optional<String> value(String answer, String key) {
    return answer
        .lines()
        .filter(line -> line.startsWith(key + ":"))
        .map(line -> line.substring(key.length() + 1).strip())
        .findFirst();
  }
}
