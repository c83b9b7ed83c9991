package dev.assay.systems.zookeeper.client;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.assay.core.machine.Machine;
import dev.assay.core.machine.Sockets;
import dev.assay.core.spi.ClientSecurity;
import java.io.BufferedInputStream;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Queue;
import org.apache.jute.BinaryInputArchive;
import org.apache.jute.BinaryOutputArchive;
import org.apache.jute.InputArchive;
import org.apache.jute.Record;
import org.apache.zookeeper.ZooDefs.OpCode;
import org.apache.zookeeper.proto.AuthPacket;
import org.apache.zookeeper.proto.ConnectRequest;
import org.apache.zookeeper.proto.ReplyHeader;
import org.apache.zookeeper.proto.RequestHeader;
import org.jspecify.annotations.Nullable;

/** One connection in ZooKeeper's protocol. One thread may read while another writes. */
final class WireSocket implements AutoCloseable {
  private static final int LONGEST_PACKET = 16 << 20;
  private static final int PROOF = -4;

  /** The id of a request that is answered before any other is sent. */
  private static final int ONLY = Integer.MAX_VALUE;

  private final Machine machine = Machine.current();
  private final Socket plain = machine.socket();
  private final Queue<byte[]> unsent = new ArrayDeque<>();
  private Socket socket = plain;
  private DataInputStream in = new DataInputStream(InputStream.nullInputStream());
  private boolean sending;

  /** The server's answer to a new connection. A timeout of zero means an expired session. */
  record Welcome(int timeoutMillis, long session, byte[] password) {}

  WireSocket() throws IOException {}

  /** {@code host} is the name that the server's certificate must have. */
  Welcome connect(String address, String host, ClientSecurity security, ConnectRequest request)
      throws IOException {
    plain.connect(Sockets.address(address), request.getTimeOut());
    limitReads(request.getTimeOut());
    socket = security.secured(plain, host);
    in = new DataInputStream(new BufferedInputStream(socket.getInputStream()));
    write(request, null);
    InputArchive answer = read();
    var _ = answer.readInt("version");
    int timeout = answer.readInt("timeout");
    return timeout <= 0
        ? new Welcome(0, 0, new byte[0])
        : new Welcome(timeout, answer.readLong("session"), answer.readBuffer("password"));
  }

  void limitReads(int millis) throws IOException {
    plain.setSoTimeout(millis);
  }

  InputArchive read() throws IOException {
    int length = in.readInt();
    if (length < 0 || length > LONGEST_PACKET) {
      throw new IOException("a packet of " + length + " bytes");
    }
    byte[] bytes = new byte[length];
    in.readFully(bytes);
    return BinaryInputArchive.getArchive(new ByteArrayInputStream(bytes));
  }

  /** Does not wait, since the driver calls it too. The reader finds out about a failure. */
  void write(Record head, @Nullable Record body) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    BinaryOutputArchive out = BinaryOutputArchive.getArchive(bytes);
    try {
      out.writeInt(0, "length");
      head.serialize(out, "");
      if (body != null) {
        body.serialize(out, "");
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    synchronized (unsent) {
      unsent.add(ByteBuffer.wrap(bytes.toByteArray()).putInt(bytes.size() - 4).array());
      if (sending) {
        return;
      }
      sending = true;
    }
    var _ = machine.start(this::flush);
  }

  private void flush() {
    try {
      for (byte[] packet = next(); packet != null; packet = next()) {
        socket.getOutputStream().write(packet);
      }
    } catch (IOException _) {
      // The reader finds the connection broken too.
    }
  }

  private byte @Nullable [] next() {
    synchronized (unsent) {
      sending = !unsent.isEmpty();
      return unsent.poll();
    }
  }

  /** Adds an identity of the scheme {@code digest} to the connection. */
  void prove(String user, String secret) {
    byte[] proof = (user + ":" + secret).getBytes(UTF_8);
    write(new RequestHeader(PROOF, OpCode.auth), new AuthPacket(0, "digest", proof));
  }

  /** Makes a request while no other is open. Returns its error code; 0 fills the answer. */
  int call(int type, @Nullable Record body, @Nullable Record answer) throws IOException {
    write(new RequestHeader(ONLY, type), body);
    while (true) {
      InputArchive packet = read();
      ReplyHeader header = WireCalls.read(packet, new ReplyHeader());
      if (header.getXid() == ONLY) {
        if (header.getErr() == 0 && answer != null) {
          answer.deserialize(packet, "");
        }
        return header.getErr();
      }
    }
  }

  boolean isClosed() {
    return plain.isClosed();
  }

  /** Wakes the reader. It sends nothing, as in a crash. */
  @Override
  public void close() {
    try {
      plain.close();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
