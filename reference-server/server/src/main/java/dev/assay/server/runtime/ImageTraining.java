package dev.assay.server.runtime;

import dev.assay.server.bytes.ByteWriter;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * The training run made when the server or its image is built: three in-process servers elect a
 * leader, and each serves sessions that write and read. The JVM saves the loaded and linked classes
 * in an AOT cache ({@code -XX:AOTCacheOutput}, JEP 514), which halves the start time.
 *
 * <p>The cache also records the compiled methods (JEP 515). If this runs with {@code
 * -XX:TieredStopAtLevel=2}, a server compiles those with C1 at once, and optimises them later.
 */
public final class ImageTraining {
  private static final int SERVERS = 3;

  /** Enough reads and writes per server for the JVM to compile their paths. */
  private static final int ROUNDS = 400;

  /** Larger trees and pipelined requests take other paths. */
  private static final int SESSIONS = 16;

  private static final int PIPELINED = 200;

  private static final Duration DEADLINE = Duration.ofSeconds(30);
  private static final int SESSION_MILLIS = 10_000;
  private static final int PASSWORD_BYTES = 16;
  private static final int CREATE = 1;
  private static final int GET_DATA = 4;
  private static final int SET_DATA = 5;
  private static final int CLOSE = -11;
  private static final int WATCH_FIRED = -1;
  private static final int ALL_PERMISSIONS = 31;

  private ImageTraining() {}

  /**
   * Fails with a non-zero exit code if no server serves within 30 s. The one argument is a folder
   * for the servers' files, which is created, and deleted at the end.
   */
  public static void main(String[] arguments) throws IOException {
    if (arguments.length != 1) {
      throw new IllegalArgumentException("usage: ImageTraining FOLDER");
    }
    Path folder = Files.createDirectories(Path.of(arguments[0]));
    try {
      run(folder);
    } finally {
      delete(folder);
    }
  }

  private static void run(Path folder) throws IOException {
    List<ServerProcess> servers = new ArrayList<>();
    try {
      for (int node = 1; node <= SERVERS; node++) {
        servers.add(ServerProcess.start(Options.parse(configuration(node, folder))));
      }
      for (ServerProcess server : servers) {
        if (server.awaitServing(DEADLINE).isEmpty()) {
          throw new IOException("no leader within " + DEADLINE + ": " + server.status());
        }
        word(server.clientPort());
        for (int number = 0; number < SESSIONS; number++) {
          session(server.clientPort(), number);
        }
      }
    } finally {
      servers.forEach(ServerProcess::close);
    }
  }

  private static void delete(Path folder) throws IOException {
    try (Stream<Path> tree = Files.walk(folder)) {
      for (Path each : tree.sorted(Comparator.reverseOrder()).toList()) {
        Files.delete(each);
      }
    }
  }

  /** Writes a configuration file, so that the code that reads one is trained too. */
  private static List<String> configuration(int node, Path folder) throws IOException {
    List<String> lines = new ArrayList<>();
    for (int member = 1; member <= SERVERS; member++) {
      // Each server has its own loopback address, so there is no need to find free ports.
      lines.add("server.%1$d=127.88.0.%1$d:2881:2882".formatted(member));
    }
    lines.add("myid=" + node);
    lines.add("dataDir=" + folder.resolve(Integer.toString(node)));
    lines.add("clientPort=0");
    lines.add("clientPortAddress=127.0.0.1");
    lines.add("tickTime=200");
    Path file = folder.resolve(node + ".cfg");
    Files.write(file, lines);
    return List.of(file.toString());
  }

  private static Socket connect(int port) throws IOException {
    Socket socket = new Socket(InetAddress.getLoopbackAddress(), port);
    socket.setSoTimeout((int) DEADLINE.toMillis());
    socket.setTcpNoDelay(true);
    return socket;
  }

  private static void word(int port) throws IOException {
    try (Socket socket = connect(port)) {
      socket.getOutputStream().write("srvr".getBytes(StandardCharsets.US_ASCII));
      socket.getInputStream().readAllBytes();
    }
  }

  private static void session(int port, int number) throws IOException {
    String path = "/of-" + port + "-" + number;
    try (Socket socket = connect(port)) {
      ByteWriter hello = new ByteWriter().int32(0).int64(0).int32(SESSION_MILLIS).int64(0);
      send(socket, hello.bytes(new byte[PASSWORD_BYTES]).int8(0));
      var _ = receive(socket);
      ByteWriter create = request(CREATE).string(path).bytes(new byte[1]).int32(1);
      ask(socket, create.int32(ALL_PERMISSIONS).string("world").string("anyone").int32(0));
      for (int i = 0; i < ROUNDS / SESSIONS; i++) {
        ask(socket, request(GET_DATA).string(path).int8(i % 2));
        ask(socket, request(SET_DATA).string(path).bytes(new byte[100]).int32(-1));
      }
      pipeline(socket, request(SET_DATA).string(path).bytes(new byte[100]).int32(-1));
      ask(socket, request(CLOSE));
    }
  }

  private static void pipeline(Socket socket, ByteWriter request) throws IOException {
    for (int i = 0; i < PIPELINED; i++) {
      send(socket, request);
    }
    for (int i = 0; i < PIPELINED; i++) {
      expectSuccess(socket);
    }
  }

  private static ByteWriter request(int operation) {
    return new ByteWriter().int32(1).int32(operation);
  }

  private static void ask(Socket socket, ByteWriter request) throws IOException {
    send(socket, request);
    expectSuccess(socket);
  }

  private static void expectSuccess(Socket socket) throws IOException {
    // An answer begins with the request's number, a zxid and an error.
    int error = receive(socket).getInt(Integer.BYTES + Long.BYTES);
    if (error != 0) {
      throw new IOException("a request failed with error " + error);
    }
  }

  private static void send(Socket socket, ByteWriter frame) throws IOException {
    socket.getOutputStream().write(new ByteWriter().bytes(frame.toBytes()).toBytes());
  }

  private static ByteBuffer receive(Socket socket) throws IOException {
    DataInputStream in = new DataInputStream(socket.getInputStream());
    ByteBuffer answer;
    do {
      answer = ByteBuffer.wrap(in.readNBytes(in.readInt()));
    } while (answer.getInt(0) == WATCH_FIRED);
    return answer;
  }
}
