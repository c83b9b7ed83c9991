package store;

import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.RandomAccessFile;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/** A placeholder for your server. Each key holds a list, and each change is synced to a log. */
public final class StoreServer {
  private final Map<String, List<String>> lists = new HashMap<>();
  private final Map<String, Function<Request, String>> answers = new HashMap<>();
  private final RandomAccessFile log;
  private final String bug;

  // for lock
  /** A lock is released when its holder disconnects. */
  private final Map<String, Socket> holders = new HashMap<>();

  // end
  private record Request(Socket connection, String key, List<String> held, List<String> values) {
    String value() {
      return values.getLast();
    }

    String back(int steps) {
      return held.size() < steps ? "" : held.get(held.size() - steps);
    }
  }

  private StoreServer(Path data, String bug) throws IOException {
    this.bug = bug;
    log = new RandomAccessFile(data.resolve("log").toFile(), "rw");
    String stored = Files.readString(data.resolve("log"), StandardCharsets.ISO_8859_1);
    stored = stored.substring(0, stored.lastIndexOf('\n') + 1); // The last record may be torn.
    log.setLength(stored.length());
    log.seek(stored.length());
    log.getFD().sync();
    try (FileChannel names = FileChannel.open(data)) {
      names.force(true);
    }
    stored.lines().forEach(line -> apply(line.split(" ")));
  }

  private void offer() {
    // for registers kv
    answers.put(
        "read", r -> "ok " + r.back(bug.equals("stale-read") && r.held.size() % 5 == 0 ? 2 : 1));
    answers.put("write", this::push);
    answers.put("delete", r -> change("ok", "clear", r.key));
    answers.put("cas", r -> r.back(1).equals(r.values.getFirst()) ? push(r) : "no mismatch");
    // end
    // for kv
    answers.put("add", this::push);
    answers.put("elements", r -> "ok " + String.join(" ", r.held));
    answers.put("append", r -> bug.equals("lost-append") && r.value().equals("9") ? "ok" : push(r));
    answers.put("list", r -> "ok " + String.join(" ", r.held));
    answers.put("increase", r -> change("ok", "push", r.key, "1"));
    answers.put("count", r -> "ok " + r.held.size());
    // end
    // for queue
    answers.put("enqueue", this::enqueue);
    answers.put(
        "dequeue", r -> r.held.isEmpty() ? "ok" : change("ok " + r.held.getFirst(), "pop", r.key));
    // end
    // for lock
    answers.put("acquire", this::acquire);
    answers.put("alive", _ -> "ok");
    answers.put("release", r -> holders.remove(r.key, r.connection) ? "ok" : "no expired");
    answers.put(
        "fence",
        r -> Long.parseLong("0" + r.back(1)) > Long.parseLong(r.value()) ? "no fenced" : push(r));
    // end
  }

  // for queue
  private String enqueue(Request request) {
    if (bug.equals("taken-twice") && request.value().equals("9")) {
      var _ = push(request);
    }
    return push(request);
  }

  // end
  // for lock
  private String acquire(Request request) {
    boolean careless = bug.equals("held-twice") && request.held.size() % 3 == 0;
    if (holders.containsKey(request.key) && !careless) {
      return "no held";
    }
    holders.put(request.key, request.connection);
    return push(request) + " " + request.held.size();
  }

  // end
  private String push(Request request) {
    return change("ok", "push", request.key, request.value());
  }

  /** Returns the answer once the change is durable. */
  private String change(String answer, String... record) {
    try {
      log.writeBytes(String.join(" ", record) + "\n");
      log.getFD().sync();
    } catch (IOException _) {
      Runtime.getRuntime().halt(1); // The disk's state is unknown until a restart.
    }
    apply(record);
    return answer;
  }

  private void apply(String[] record) {
    if (record.length == 3 && record[0].equals("push")) {
      list(record[1]).add(record[2]);
    } else if (record.length == 2 && record[0].equals("pop") && !list(record[1]).isEmpty()) {
      list(record[1]).removeFirst();
    } else if (record.length == 2 && record[0].equals("clear")) {
      lists.remove(record[1]);
    }
  }

  private List<String> list(String key) {
    return lists.computeIfAbsent(key, _ -> new ArrayList<>());
  }

  private synchronized String answer(Socket connection, List<String> words) {
    Request request =
        new Request(connection, words.get(1), list(words.get(1)), words.subList(2, words.size()));
    return answers.getOrDefault(words.getFirst(), _ -> "no unknown").apply(request);
  }

  private void serve(Socket connection) {
    try (connection) {
      InputStream in = new BufferedInputStream(connection.getInputStream());
      while (true) {
        send(connection, answer(connection, receive(in)));
      }
    } catch (IOException _) {
      // The client has disconnected.
      // for lock
      synchronized (this) {
        holders.values().removeIf(connection::equals);
      }
      // end
    }
  }

  static void send(Socket socket, String line) throws IOException {
    socket.getOutputStream().write((line + "\n").getBytes(StandardCharsets.UTF_8));
  }

  /** Reads a line and returns its words. Throws if the connection closes before the line ends. */
  static List<String> receive(InputStream in) throws IOException {
    StringBuilder line = new StringBuilder();
    for (int next = in.read(); next != '\n'; next = in.read()) {
      if (next < 0) {
        throw new EOFException("the connection was closed");
      }
      line.append((char) next);
    }
    return List.of(line.toString().split(" "));
  }

  /** Arguments: the host, the port, and a bug's name or {@code none}. */
  public static void main(String[] arguments) throws IOException {
    StoreServer server = new StoreServer(Files.createDirectories(Path.of("data")), arguments[2]);
    server.offer();
    try (ServerSocket listener =
        new ServerSocket(
            Integer.parseInt(arguments[1]), 128, InetAddress.getByName(arguments[0]))) {
      while (true) {
        Socket connection = listener.accept();
        Thread.ofPlatform().start(() -> server.serve(connection));
      }
    }
  }
}
