package dev.assay.ring.router;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.apache.jute.BinaryInputArchive;
import org.apache.jute.BinaryOutputArchive;
import org.apache.jute.Record;
import org.apache.zookeeper.proto.ConnectRequest;
import org.apache.zookeeper.proto.ReplyHeader;
import org.apache.zookeeper.proto.RequestHeader;
import org.apache.zookeeper.proto.WatcherEvent;

/** A blocking client that chooses its loopback address, and reads only when it is asked to. */
final class RawClient implements AutoCloseable {
  private static final int DEADLINE_MILLIS = 60_000;

  private final Socket socket = new Socket();
  private final List<String> events = new ArrayList<>();

  record Reply(int error, BinaryInputArchive body) {}

  RawClient(String from, int port) throws IOException {
    socket.setSoTimeout(DEADLINE_MILLIS);
    socket.setTcpNoDelay(true);
    socket.setReceiveBufferSize(64 << 10);
    socket.bind(new InetSocketAddress(from, 0));
    socket.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), port), DEADLINE_MILLIS);
    write(new ConnectRequest(0, 0, DEADLINE_MILLIS, 0, new byte[16], false));
    var _ = frame();
  }

  private void write(Record... records) throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    for (Record each : records) {
      each.serialize(BinaryOutputArchive.getArchive(bytes), "");
    }
    write(
        ByteBuffer.allocate(4 + bytes.size())
            .putInt(bytes.size())
            .put(bytes.toByteArray())
            .array());
  }

  void write(byte[] bytes) throws IOException {
    socket.getOutputStream().write(bytes);
  }

  private BinaryInputArchive frame() throws IOException {
    DataInputStream in = new DataInputStream(socket.getInputStream());
    byte[] frame = new byte[in.readInt()];
    in.readFully(frame);
    return BinaryInputArchive.getArchive(new ByteArrayInputStream(frame));
  }

  void send(int operation, Record request) throws IOException {
    write(new RequestHeader(1, operation), request);
  }

  /** The next reply; events before it are kept. */
  Reply receive() throws IOException {
    while (true) {
      BinaryInputArchive in = frame();
      ReplyHeader header = new ReplyHeader();
      header.deserialize(in, "");
      if (header.getXid() != -1) {
        return new Reply(header.getErr(), in);
      }
      WatcherEvent event = new WatcherEvent();
      event.deserialize(in, "");
      events.add(event.getType() + " " + event.getPath());
    }
  }

  Reply ask(int operation, Record request) throws IOException {
    send(operation, request);
    return receive();
  }

  /** The events since the last call. */
  List<String> takeEvents() {
    List<String> taken = List.copyOf(events);
    events.clear();
    return taken;
  }

  @Override
  public void close() throws IOException {
    socket.close();
  }
}
