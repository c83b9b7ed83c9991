package dev.assay.tools.bench;

import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.concurrent.FutureTask;

/**
 * Shows what the load generator, loopback and fsync cost by themselves. One thread gives fixed
 * replies, and syncs each batch of writes to a preallocated file first. It keeps no data and
 * replicates nothing.
 */
final class FloorServer implements Closeable {
  private static final int LOG_BYTES = 4 << 20;
  private static final int HEADER_BYTES = 16;
  private static final int STAT_BYTES = 68;
  private static final int BACKLOG = 1_024;

  /** Zeros are a valid stat, with or without an empty path before it. */
  private static final byte[] STAT = new byte[Integer.BYTES + STAT_BYTES];

  private static final byte[] DATA =
      ByteBuffer.allocate(STAT.length + Load.BYTES).putInt(Load.BYTES).array();

  private final FileChannel log;
  private final Selector selector;
  private final ServerSocketChannel listener;
  private final ByteBuffer batch = ByteBuffer.allocate(LOG_BYTES);
  private final FutureTask<Boolean> loop = new FutureTask<>(this::serve, true);
  private volatile boolean closed;
  private long sessions;

  FloorServer(Path file) throws IOException {
    log = FileChannel.open(file, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE);
    // Page by page, since the kernel would later write each large piece back as a whole.
    while (log.position() < LOG_BYTES) {
      log.write(ByteBuffer.allocate(4_096));
    }
    log.force(true);
    selector = Selector.open();
    listener =
        ServerSocketChannel.open()
            .bind(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0), BACKLOG);
    listener.configureBlocking(false).register(selector, SelectionKey.OP_ACCEPT);
    Thread.ofPlatform().name("floor").daemon().start(loop);
  }

  String address() {
    return "127.0.0.1:" + listener.socket().getLocalPort();
  }

  private void serve() {
    try (log;
        Closeable _ = () -> FramedSocket.closeAll(selector)) {
      while (!closed) {
        selector.select();
        if (selector.selectedKeys().remove(listener.keyFor(selector))) {
          SocketChannel accepted = listener.accept();
          if (accepted != null) {
            var _ = new Client(accepted);
          }
        }
        forEachSelected(client -> client.socket.read(client));
        sync();
        forEachSelected(client -> client.socket.flush());
        selector.selectedKeys().clear();
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private interface Step {
    void on(Client client) throws IOException;
  }

  private void forEachSelected(Step step) throws IOException {
    for (SelectionKey key : selector.selectedKeys()) {
      try {
        step.on((Client) key.attachment());
      } catch (IOException _) {
        key.channel().close();
      }
    }
  }

  private void sync() throws IOException {
    if (batch.position() > 0) {
      if (log.position() + batch.position() > LOG_BYTES) {
        log.position(0);
      }
      for (batch.flip(); batch.hasRemaining(); ) {
        log.write(batch);
      }
      batch.clear();
      log.force(false);
    }
  }

  /** Throws if the thread has failed. */
  @Override
  public void close() throws IOException {
    closed = true;
    selector.wakeup();
    try {
      var _ = Load.await(loop, Load.PATIENCE_MILLIS);
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }

  private final class Client implements FramedSocket.Receiver {
    private final FramedSocket socket;
    private boolean connected;

    Client(SocketChannel channel) throws IOException {
      socket = new FramedSocket(channel, selector, this);
    }

    @Override
    public void receive(ByteBuffer request) throws IOException {
      if (request.remaining() < 2 * Integer.BYTES || request.remaining() > batch.remaining()) {
        throw new IOException("not a request of the benchmark");
      }
      if (!connected) {
        connected = true;
        byte[] rest = new byte[Integer.BYTES + 1];
        socket
            .frame(HEADER_BYTES + rest.length)
            .putInt(0)
            .putInt((int) Load.SESSION_MILLIS)
            .putLong(++sessions)
            .put(rest);
        return;
      }
      int operation = request.getInt(Integer.BYTES);
      byte[] body = operation == FramedSocket.GET_DATA ? DATA : STAT;
      socket
          .frame(HEADER_BYTES + body.length)
          .putInt(request.getInt(0))
          .putLong(1)
          .putInt(0)
          .put(body);
      if (operation == FramedSocket.SET_DATA) {
        batch.put(request);
      }
    }
  }
}
