package dev.assay.tools.bench;

import dev.assay.cluster.Deadline;
import dev.assay.engine.Stopwatch;
import dev.assay.server.bytes.ByteWriter;
import dev.assay.tools.bench.Load.Measured;
import dev.assay.tools.bench.Load.Work;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * Generates load on the caller's thread alone. ZooKeeper's client library has two threads per
 * session, which can cost more than the servers do. Any failed request ends the measurement.
 */
final class LightLoad implements LoadGenerator {
  private static final int NODE_EXISTS = -110;
  private static final int ALL_PERMISSIONS = 31;

  private final Selector selector = Selector.open();
  private final Stopwatch watch = new Stopwatch();
  private final List<String> addresses;
  private final int count;
  private final List<Session> sessions = new ArrayList<>();
  private final long[] latencies = new long[Load.MOST_KEPT];
  private long done;
  private int open;
  private long endNanos;

  LightLoad(List<String> addresses, int sessions) throws IOException {
    this.addresses = addresses;
    this.count = sessions;
  }

  @Override
  public Measured measure(Work work, int inFlight, long millis)
      throws IOException, InterruptedException {
    while (sessions.size() < count) {
      connect(URI.create("//" + addresses.get(sessions.size() % addresses.size())));
    }
    done = 0;
    long began = watch.nanos();
    endNanos = began + millis * 1_000_000;
    for (Session session : sessions) {
      session.begin(request(work, session.path), inFlight);
    }
    awaitReplies(millis);
    double seconds = (watch.nanos() - began) / 1e9;
    return Measured.of(
        done, 0, seconds, Arrays.copyOf(latencies, (int) Math.min(done, latencies.length)));
  }

  private static ByteWriter request(Work work, String path) {
    ByteWriter request = new ByteWriter();
    return switch (work) {
      case WRITES ->
          request.int32(FramedSocket.SET_DATA).string(path).bytes(new byte[Load.BYTES]).int32(-1);
      case READS -> request.int32(FramedSocket.GET_DATA).string(path).int8(0);
      case SYNC_READS -> throw new IllegalArgumentException("only reads and writes are supported");
    };
  }

  private void connect(URI server) throws IOException, InterruptedException {
    SocketChannel channel =
        SocketChannel.open(new InetSocketAddress(server.getHost(), server.getPort()));
    Session session = new Session(channel, "/bench-" + sessions.size());
    sessions.add(session);
    // The request number 0 takes the place of the protocol version, also in the reply.
    ByteWriter hello = new ByteWriter().int64(0).int32((int) Load.SESSION_MILLIS).int64(0);
    session.begin(hello.bytes(new byte[FramedSocket.PASSWORD_BYTES]).int8(0), 1);
    awaitReplies(0);
    ByteWriter create =
        new ByteWriter()
            .int32(FramedSocket.CREATE)
            .string(session.path)
            .bytes(new byte[Load.BYTES]);
    session.begin(
        create.int32(1).int32(ALL_PERMISSIONS).string("world").string("anyone").int32(0), 1);
    awaitReplies(0);
  }

  private void awaitReplies(long workMillis) throws IOException, InterruptedException {
    Deadline deadline = Deadline.in(Load.PATIENCE.plusMillis(workMillis));
    while (open > 0) {
      selector.select(1_000);
      if (Thread.interrupted()) {
        throw new InterruptedException();
      }
      if (deadline.passed()) {
        throw new IOException("the benchmark's requests timed out");
      }
      for (SelectionKey key : selector.selectedKeys()) {
        Session session = (Session) key.attachment();
        session.socket.read(session);
        session.socket.flush();
      }
      selector.selectedKeys().clear();
    }
  }

  /** Ends the sessions, so that they do not expire during a later measurement. */
  @Override
  public void close() throws IOException {
    try {
      for (Session session : sessions) {
        session.begin(new ByteWriter().int32(FramedSocket.CLOSE), 1);
      }
    } finally {
      FramedSocket.closeAll(selector);
    }
  }

  private final class Session implements FramedSocket.Receiver {
    private final FramedSocket socket;
    private final String path;
    private final ArrayDeque<Long> sentNanos = new ArrayDeque<>();
    private byte[] request = new byte[0];
    private int answered;

    Session(SocketChannel channel, String path) throws IOException {
      this.path = path;
      this.socket = new FramedSocket(channel, selector, this);
    }

    /** Sends the first requests. Until the time is up, each reply sends another. */
    void begin(ByteWriter body, int inFlight) throws IOException {
      request = body.toBytes();
      for (int i = 0; i < inFlight; i++) {
        send(watch.nanos());
      }
      socket.flush();
    }

    private void send(long now) throws IOException {
      socket.frame(Integer.BYTES + request.length).putInt(answered + sentNanos.size()).put(request);
      sentNanos.add(now);
      open++;
    }

    /** A reply begins with the request's number, a zxid and an error code. */
    @Override
    public void receive(ByteBuffer reply) throws IOException {
      int error = answered == 0 ? 0 : reply.getInt(Integer.BYTES + Long.BYTES);
      if (reply.getInt(0) != answered || (error != 0 && error != NODE_EXISTS)) {
        throw new IOException(
            "request %d on %s got reply %d with error code %d"
                .formatted(answered, path, reply.getInt(0), error));
      }
      long now = watch.nanos();
      latencies[(int) (done++ % Load.MOST_KEPT)] = now - sentNanos.remove();
      answered++;
      open--;
      if (now < endNanos) {
        send(now);
      }
    }
  }
}
