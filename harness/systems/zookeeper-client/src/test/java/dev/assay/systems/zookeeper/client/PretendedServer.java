package dev.assay.systems.zookeeper.client;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * Answers whoever connects by ZooKeeper's protocol, and nothing after that: it grants the first
 * session, and what it says to later connections is up to the test.
 */
final class PretendedServer implements AutoCloseable {
  /** What it says to a client that wants its session back. */
  enum Later {
    SILENCE,
    /** A timeout of zero: there is no such session any more. */
    EXPIRED
  }

  static final long SESSION = 0x2a;
  private static final int PASSWORD_BYTES = 16;
  private static final int LONGEST_REQUEST = 1_024;

  private final ServerSocket socket;
  private final int timeoutMillis;
  private final Later later;
  private final List<Socket> connections = new CopyOnWriteArrayList<>();

  private PretendedServer(ServerSocket socket, int timeoutMillis, Later later) {
    this.socket = socket;
    this.timeoutMillis = timeoutMillis;
    this.later = later;
  }

  /** Clients can connect, and are answered from {@link #start} on. */
  static PretendedServer open(int timeoutMillis, Later later) throws IOException {
    return new PretendedServer(
        new ServerSocket(0, 0, InetAddress.getLoopbackAddress()), timeoutMillis, later);
  }

  void start() {
    Thread.ofVirtual().name("pretended-server").start(this::serve);
  }

  String address() {
    return socket.getInetAddress().getHostAddress() + ":" + socket.getLocalPort();
  }

  private void serve() {
    try {
      while (true) {
        Socket connection = socket.accept();
        DataInputStream in = new DataInputStream(connection.getInputStream());
        int length = in.readInt();
        if (length > LONGEST_REQUEST) {
          // It is a four-letter word.
          connection.close();
          continue;
        }
        connections.add(connection);
        in.skipNBytes(length);
        if (connections.size() == 1) {
          answer(connection, timeoutMillis, SESSION);
          if (later == Later.EXPIRED) {
            // So that the client comes again at once.
            connection.shutdownOutput();
          }
        } else if (later == Later.EXPIRED) {
          answer(connection, 0, 0);
        }
      }
    } catch (IOException _) {
      // The test is over.
    }
  }

  private static void answer(Socket connection, int timeoutMillis, long session)
      throws IOException {
    DataOutputStream out = new DataOutputStream(connection.getOutputStream());
    out.writeInt(Integer.BYTES * 3 + Long.BYTES + PASSWORD_BYTES + 1);
    out.writeInt(0);
    out.writeInt(timeoutMillis);
    out.writeLong(session);
    out.writeInt(PASSWORD_BYTES);
    out.write(new byte[PASSWORD_BYTES]);
    out.writeBoolean(false);
    out.flush();
  }

  @Override
  public void close() throws IOException {
    socket.close();
    for (Socket connection : connections) {
      connection.close();
    }
  }
}
