package dev.assay.server.runtime;

import dev.assay.server.bytes.ByteReader;
import dev.assay.server.bytes.ByteWriter;
import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;

/** A minimal client for {@link ImageTraining}: one session that writes and reads its own znode. */
final class TrainingSession implements AutoCloseable {
  private static final int DEADLINE_MILLIS = 30_000;
  private static final int PASSWORD_BYTES = 16;
  private static final int CREATE = 1;
  private static final int GET_DATA = 4;
  private static final int SET_DATA = 5;
  private static final int SYNC = 9;
  private static final int PING = 11;
  private static final int CLOSE = -11;
  private static final int WATCH_FIRED = -1;
  private static final int ALL_PERMISSIONS = 31;
  private static final int SEQUENTIAL = 2;

  private final Socket socket;
  private final DataInputStream in;

  private TrainingSession(int port) throws IOException {
    socket = new Socket(InetAddress.getLoopbackAddress(), port);
    socket.setSoTimeout(DEADLINE_MILLIS);
    socket.setTcpNoDelay(true);
    in = new DataInputStream(new BufferedInputStream(socket.getInputStream()));
  }

  static void askForStatus(int port) throws IOException {
    try (TrainingSession asker = new TrainingSession(port)) {
      asker.socket.getOutputStream().write("srvr".getBytes(StandardCharsets.US_ASCII));
      var _ = asker.in.readAllBytes();
    }
  }

  /** Sends each common kind of request once, and throws if one fails. */
  static void sendEachRequest(int port) throws IOException {
    try (TrainingSession session = new TrainingSession(port)) {
      String path = session.begin();
      session.call(request(SET_DATA).string(path).bytes(new byte[1]).int32(-1));
      session.call(request(GET_DATA).string(path).int8(1));
      session.call(request(SET_DATA).string(path).bytes(new byte[1]).int32(-1));
      session.call(request(PING));
      session.call(request(SYNC).string(path));
      session.call(request(CLOSE));
    }
  }

  /** Opens the session, and returns the path of a new znode. */
  private String begin() throws IOException {
    ByteWriter hello = new ByteWriter().int32(0).int64(0).int32(DEADLINE_MILLIS).int64(0);
    send(hello.bytes(new byte[PASSWORD_BYTES]).int8(0));
    in.skipNBytes(in.readInt());
    ByteWriter create = request(CREATE).string("/training-").bytes(new byte[1]).int32(1);
    send(create.int32(ALL_PERMISSIONS).string("world").string("anyone").int32(SEQUENTIAL));
    return answer().string();
  }

  private void call(ByteWriter request) throws IOException {
    send(request);
    var _ = answer();
  }

  @Override
  public void close() throws IOException {
    socket.close();
  }

  private static ByteWriter request(int operation) {
    return new ByteWriter().int32(1).int32(operation);
  }

  private void send(ByteWriter frame) throws IOException {
    socket.getOutputStream().write(new ByteWriter().bytes(frame.toBytes()).toBytes());
  }

  /** The next answer, after its header: the request's number, a zxid and an error. */
  private ByteReader answer() throws IOException {
    ByteReader answer;
    do {
      answer = new ByteReader(in.readNBytes(in.readInt()));
    } while (answer.int32() == WATCH_FIRED);
    long _ = answer.int64();
    int error = answer.int32();
    if (error != 0) {
      throw new IOException("a request failed with error " + error);
    }
    return answer;
  }
}
