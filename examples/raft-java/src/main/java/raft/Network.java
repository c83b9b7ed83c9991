package raft;

import static java.util.concurrent.CompletableFuture.delayedExecutor;
import static java.util.concurrent.TimeUnit.SECONDS;

import io.microraft.RaftEndpoint;
import io.microraft.model.message.RaftMessage;
import io.microraft.transport.Transport;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.io.Serializable;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Map;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/**
 * Carries messages between the nodes over TCP, and may lose them. Its threads block while they have
 * no work, because a thread that polls slows down virtual time.
 */
final class Network implements Transport {
  private static final int PORT = 7001;

  /** Renewing each connection after this time also replaces those that a fault left hanging. */
  private static final int CONNECTION_SECONDS = 3;

  record Envelope(Member to, Serializable body) implements Serializable {}

  interface Handler {
    void serve(Socket socket) throws IOException, ClassNotFoundException;
  }

  private final Map<String, BlockingQueue<Envelope>> queues = new ConcurrentHashMap<>();
  private final Executor later = delayedExecutor(CONNECTION_SECONDS, SECONDS, Runnable::run);

  @Override
  public void send(RaftEndpoint target, RaftMessage message) {
    post((Member) target, message);
  }

  @Override
  public boolean isReachable(RaftEndpoint target) {
    return true;
  }

  /** Never blocks: if the host's queue is full, the message is lost. */
  void post(Member to, Serializable body) {
    queues.computeIfAbsent(to.host(), this::startSender).offer(new Envelope(to, body));
  }

  void receive(String host, Consumer<Envelope> receiver) throws IOException {
    listen(
        host,
        PORT,
        socket -> {
          socket.setSoTimeout(2_000 * CONNECTION_SECONDS);
          var in = new ObjectInputStream(new BufferedInputStream(socket.getInputStream()));
          while (true) {
            receiver.accept((Envelope) in.readObject());
          }
        });
  }

  private BlockingQueue<Envelope> startSender(String host) {
    BlockingQueue<Envelope> queue = new ArrayBlockingQueue<>(1_000);
    new Thread(() -> keepSending(new InetSocketAddress(host, PORT), queue)).start();
    return queue;
  }

  private void keepSending(InetSocketAddress address, BlockingQueue<Envelope> queue) {
    try {
      Envelope next = queue.take();
      while (true) {
        try (Socket socket = new Socket()) {
          socket.connect(address, 500);
          socket.setTcpNoDelay(true);
          later.execute(() -> close(socket));
          var out = new ObjectOutputStream(new BufferedOutputStream(socket.getOutputStream()));
          for (; !socket.isClosed(); next = queue.take()) {
            out.writeObject(next);
            out.flush();
          }
        } catch (IOException lost) {
          next = queue.take();
        }
      }
    } catch (InterruptedException stopped) {
      Thread.currentThread().interrupt();
    }
  }

  /** Serves each connection in a thread of its own. */
  static void listen(String host, int port, Handler handler) throws IOException {
    ServerSocket listener = new ServerSocket(port, 128, InetAddress.getByName(host));
    new Thread(() -> keepAccepting(listener, handler)).start();
  }

  private static void keepAccepting(ServerSocket listener, Handler handler) {
    try {
      while (true) {
        Socket socket = listener.accept();
        new Thread(() -> serve(socket, handler)).start();
      }
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
  }

  private static void serve(Socket socket, Handler handler) {
    try (socket) {
      handler.serve(socket);
    } catch (IOException ended) {
      // The other side connects again.
    } catch (ClassNotFoundException unknown) {
      throw new IllegalStateException(unknown);
    }
  }

  private static void close(Socket socket) {
    try {
      socket.close();
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
  }
}
