package dev.assay.conformance;

import java.io.File;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.apache.zookeeper.PortAssignment;

/**
 * One server, or an ensemble, in processes of its own. Clients use the first node.
 *
 * <p>Tests set up their server by {@code zookeeper.*} properties of the virtual machine that they
 * share with it: these go into the configuration, as ZooKeeper makes such properties of the keys
 * that it does not know. The few that have no key there are flags of Java.
 */
final class ExternalServer {
  /** How a server is started: Java's options, and the main class. */
  static final String COMMAND = "assay.conformance.command";

  /** How many nodes there are. */
  static final String NODES = "assay.conformance.nodes";

  /** The broadcast of the reference server, if one is asked for. */
  static final String BROADCAST = "assay.broadcast";

  /** The file that servers write to. */
  static final String LOG = "assay.conformance.log";

  private static final String PREFIX = "zookeeper.";
  private static final String ANY_PORT = "0";
  private static final List<String> FLAGS =
      List.of("jute.maxbuffer", "readonlymode.enabled", "znode.container.checkIntervalMs");
  private static final long LIMIT_SECONDS = 60;
  private static final Set<ExternalServer> LIVE = ConcurrentHashMap.newKeySet();

  static {
    Runtime.getRuntime().addShutdownHook(new Thread(() -> LIVE.forEach(ExternalServer::kill)));
  }

  private final int port;
  private final List<Process> nodes = new ArrayList<>();

  /** Whether the test starts an ensemble itself, node by node: then one cannot serve alone. */
  private final boolean member;

  private ExternalServer(int port, boolean member) {
    this.port = port;
    this.member = member;
  }

  /** Returns when all nodes serve. */
  static ExternalServer start(Properties given) throws IOException, InterruptedException {
    Map<String, String> keys = keys(given);
    String wanted = keys.getOrDefault("clientPort", ANY_PORT);
    // Not a port that the kernel gives to clients: one that dials a stopped server might meet
    // itself.
    int port = wanted.equals(ANY_PORT) ? PortAssignment.unique() : Integer.parseInt(wanted);
    keys.put("clientPort", Integer.toString(port));
    ExternalServer server =
        new ExternalServer(
            port, keys.keySet().stream().filter(key -> key.matches("server\\.\\d+")).count() > 1);
    LIVE.add(server);
    try {
      List<Integer> ports = server.startNodes(keys);
      long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(LIMIT_SECONDS);
      for (int node = 0; node < ports.size(); node++) {
        server.awaitServing(node, ports.get(node), end);
      }
      return server;
    } catch (IOException | InterruptedException e) {
      server.kill();
      throw e;
    }
  }

  private static Map<String, String> keys(Properties given) {
    Map<String, String> keys = new TreeMap<>();
    Properties system = System.getProperties();
    for (String name : system.stringPropertyNames()) {
      if (name.startsWith(PREFIX)) {
        keys.put(name.substring(PREFIX.length()), system.getProperty(name));
      }
    }
    keys.putIfAbsent("4lw.commands.whitelist", "*");
    keys.putIfAbsent("admin.enableServer", "false");
    Optional.ofNullable(System.getProperty(BROADCAST))
        .ifPresent(name -> keys.put("broadcast", name));
    given.stringPropertyNames().forEach(name -> keys.put(name, given.getProperty(name)));
    keys.putIfAbsent("clientPortAddress", "127.0.0.1");
    return keys;
  }

  /** The ports of the nodes for clients. */
  private List<Integer> startNodes(Map<String, String> keys) throws IOException {
    int count = Integer.getInteger(NODES, 1);
    if (count == 1 || member) {
      nodes.add(process(keys));
      return List.of(port);
    }
    Map<String, String> members = new TreeMap<>();
    for (int node = 1; node <= count; node++) {
      members.put(
          "server." + node,
          "127.0.0.1:%d:%d".formatted(PortAssignment.unique(), PortAssignment.unique()));
    }
    List<Integer> ports = new ArrayList<>();
    for (int node = 1; node <= count; node++) {
      Map<String, String> own = new TreeMap<>(keys);
      own.putAll(members);
      own.putIfAbsent("initLimit", "10");
      own.putIfAbsent("syncLimit", "5");
      Path data = Path.of(keys.getOrDefault("dataDir", ""), "node-" + node);
      Files.writeString(Files.createDirectories(data).resolve("myid"), Integer.toString(node));
      own.put("dataDir", data.toString());
      own.remove("dataLogDir");
      ports.add(node == 1 ? port : PortAssignment.unique());
      own.put("clientPort", Integer.toString(ports.getLast()));
      nodes.add(process(own));
    }
    return List.copyOf(ports);
  }

  private static Process process(Map<String, String> keys) throws IOException {
    Path file = Files.createTempFile("zoo", ".cfg");
    file.toFile().deleteOnExit();
    List<String> lines = new ArrayList<>();
    keys.forEach((key, value) -> lines.add(key + "=" + value));
    Files.write(file, lines);
    List<String> words = new ArrayList<>();
    words.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    for (String flag : FLAGS) {
      String value = System.getProperty(flag);
      if (value != null) {
        words.add("-D" + flag + "=" + value);
      }
    }
    words.addAll(List.of(System.getProperty(COMMAND, "").split("\n", -1)));
    words.add(file.toString());
    return new ProcessBuilder(words)
        .redirectErrorStream(true)
        .redirectOutput(ProcessBuilder.Redirect.appendTo(new File(System.getProperty(LOG, "log"))))
        .start();
  }

  int port() {
    return port;
  }

  void kill() {
    for (Process node : nodes) {
      node.destroyForcibly();
    }
    for (Process node : nodes) {
      try {
        boolean _ = node.waitFor(10, TimeUnit.SECONDS);
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
      }
    }
    LIVE.remove(this);
  }

  private void awaitServing(int node, int itsPort, long end)
      throws IOException, InterruptedException {
    while (!serves(itsPort)) {
      if (nodes.get(node).waitFor(20, TimeUnit.MILLISECONDS) || System.nanoTime() - end > 0) {
        throw new IOException("the server does not serve; see " + System.getProperty(LOG));
      }
    }
  }

  private boolean serves(int itsPort) {
    try (Socket socket = new Socket()) {
      socket.connect(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), itsPort), 500);
      socket.setSoTimeout(1_000);
      socket.getOutputStream().write("srvr".getBytes(StandardCharsets.US_ASCII));
      socket.shutdownOutput();
      String answer = new String(socket.getInputStream().readAllBytes(), StandardCharsets.US_ASCII);
      return (member && !answer.isEmpty())
          || answer.startsWith("Zookeeper version")
          || answer.contains("not in the whitelist");
    } catch (IOException _) {
      return false;
    }
  }
}
