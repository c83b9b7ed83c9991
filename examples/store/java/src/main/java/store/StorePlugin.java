package store;

import dev.assay.plugin.Node;
import dev.assay.plugin.NotDoneException;
import dev.assay.plugin.OperationClient;
import dev.assay.plugin.OwnServer;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** The plugin for {@link StoreServer}: operations, start command, readiness and client. */
public final class StorePlugin implements OwnServer {
  @Override
  public String name() {
    return "store";
  }

  @Override
  public Set<String> operations() {
    Set<String> known = new TreeSet<>();
    // for registers kv
    known.addAll(List.of("read", "write", "delete", "cas"));
    // end
    // for kv
    known.addAll(List.of("add", "elements", "increase", "count", "append", "list"));
    // end
    // for queue
    known.addAll(List.of("enqueue", "dequeue"));
    // end
    // for lock
    known.addAll(List.of("acquire", "alive", "release", "fence"));
    // end
    return known;
  }

  // for lock
  /** These locks end with their connection. If yours expire, return their lease. */
  @Override
  public java.time.Duration lease() {
    return java.time.Duration.ZERO;
  }

  // end
  /** Remove this if your server stores only numbers. With it, values may be long strings. */
  @Override
  public int largestValue() {
    return 16_384;
  }

  @Override
  public List<String> command(Node node) throws URISyntaxException {
    Path jar = Path.of(getClass().getProtectionDomain().getCodeSource().getLocation().toURI());
    return List.of(
        System.getProperty("java.home") + "/bin/java",
        "-cp",
        jar.toString(),
        "store.StoreServer",
        node.host(),
        Integer.toString(node.port()),
        node.settings().getOrDefault("bug", "none"));
  }

  @Override
  public boolean ready(String address) throws IOException {
    try (Socket socket = connect(address)) {
      return socket.isConnected();
    }
  }

  @Override
  public OperationClient open(String address) throws IOException {
    Socket socket = connect(address);
    return new Client(socket, new BufferedInputStream(socket.getInputStream()));
  }

  private static Socket connect(String address) throws IOException {
    URI where = URI.create("//" + address);
    Socket socket = new Socket(InetAddress.getByName(where.getHost()), where.getPort());
    socket.setSoTimeout(3_000);
    return socket;
  }

  /** NotDoneException means a definite failure; any other exception means an unknown outcome. */
  private record Client(Socket socket, InputStream in) implements OperationClient {
    @Override
    public @Nullable Object call(String f, String key, @Nullable Object value) throws IOException {
      Object values =
          value instanceof List<?> pair ? pair.getFirst() + " " + pair.getLast() : value;
      StoreServer.send(socket, f + " " + key + (values == null ? "" : " " + values));
      List<String> answer = StoreServer.receive(in);
      if (answer.getFirst().equals("no")) {
        throw new NotDoneException(answer.get(1));
      }
      List<String> words = answer.subList(1, answer.size());
      return f.equals("elements") || f.equals("list")
          ? words
          : words.isEmpty() ? null : words.getFirst();
    }

    @Override
    public void close() throws IOException {
      socket.close();
    }
  }
}
