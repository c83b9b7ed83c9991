package dev.assay.systems.zookeeper.client;

import dev.assay.core.machine.Machine;
import dev.assay.core.machine.Sockets;
import dev.assay.core.run.ErrorText;
import dev.assay.core.spi.Cluster.NodeStatus;
import dev.assay.core.spi.Coordination.Reply;
import dev.assay.core.spi.Coordination.Request;
import java.io.BufferedInputStream;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import org.apache.jute.BinaryInputArchive;
import org.apache.jute.BinaryOutputArchive;
import org.apache.jute.InputArchive;
import org.apache.jute.Record;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.WatchedEvent;
import org.apache.zookeeper.Watcher;
import org.apache.zookeeper.Watcher.Event.EventType;
import org.apache.zookeeper.Watcher.Event.KeeperState;
import org.apache.zookeeper.ZooDefs.OpCode;
import org.apache.zookeeper.proto.AuthPacket;
import org.apache.zookeeper.proto.ConnectRequest;
import org.apache.zookeeper.proto.ReplyHeader;
import org.apache.zookeeper.proto.RequestHeader;
import org.apache.zookeeper.proto.WatcherEvent;
import org.jspecify.annotations.Nullable;

/**
 * A client for virtual time, where the library's threads and sockets cannot be used. It has the
 * library's timeouts. The threads of a virtual {@link Machine} never run at once, so it needs no
 * lock.
 */
final class WireHandle implements SessionHandle {
  private static final int EVENT = -1;
  private static final int PING = -2;
  private static final int PROOF = -4;
  private static final int RESTORE = -8;
  private static final int LONGEST_PACKET = 16 << 20;
  private static final Duration PAUSE = Duration.ofMillis(200);
  private static final long MILLISECOND = 1_000_000;

  private final Machine machine = Machine.current();
  private final Watcher watcher;

  private final WireWatches watches = new WireWatches();
  private final List<AuthPacket> proofs = new ArrayList<>();
  private final Deque<Sent> pending = new ArrayDeque<>();
  private String address;
  private @Nullable Socket socket;
  private String status = "";
  private boolean connected;
  private boolean stopped;
  private boolean ending;
  private long session;
  private byte[] password = new byte[16];
  private int timeoutMillis;
  private long zxid;
  private int lastId;
  private long heard;

  private record Sent(int id, @Nullable Request request, WireCalls call, Consumer<Reply> to) {}

  WireHandle(String address, int timeoutMillis, Watcher watcher) {
    this.address = address;
    this.timeoutMillis = timeoutMillis;
    this.watcher = watcher;

    this.heard = machine.nanos();
    var _ = machine.start(this::run);
  }

  private void tell(KeeperState state) {
    watcher.process(new WatchedEvent(EventType.None, state, null));
  }

  private void run() {
    try {
      while (!stopped && timeoutMillis > 0 && !isSilentTooLong()) {
        if (status.isEmpty()) {
          InetSocketAddress server = Sockets.address(address);
          NodeStatus answer = ServerWord.ask(server.getHostString(), server.getPort());
          status = answer.serves() ? answer.detail() : "";
        }
        if (!stopped) {
          serveOneConnection();
        }
        machine.sleep(stopped || timeoutMillis <= 0 ? Duration.ZERO : PAUSE);
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
    tell(stopped ? KeeperState.Closed : KeeperState.Expired);
  }

  private boolean isSilentTooLong() {
    return session != 0 && machine.nanos() - heard > timeoutMillis * MILLISECOND * 4 / 3;
  }

  private void serveOneConnection() {
    try (Socket opened = machine.socket()) {
      socket = opened;
      opened.connect(Sockets.address(address), timeoutMillis);
      opened.setSoTimeout(timeoutMillis);
      DataInputStream in = new DataInputStream(new BufferedInputStream(opened.getInputStream()));
      if (greet(in)) {
        opened.setSoTimeout(timeoutMillis * 2 / 3);
        ping(opened);
        while (!opened.isClosed()) {
          receive(packet(in));
        }
      }
    } catch (IOException _) {
      // The pending requests report it.
    }
    boolean was = connected;
    connected = false;
    stopped |= ending;
    while (!pending.isEmpty()) {
      pending.remove().to.accept(new Reply.Unknown(Code.CONNECTIONLOSS.name()));
    }
    if (was && !stopped) {
      tell(KeeperState.Disconnected);
    }
  }

  /** Returns false if the session has expired. */
  private boolean greet(DataInputStream in) throws IOException {
    write(new ConnectRequest(0, zxid, timeoutMillis, session, password, false), null);
    InputArchive answer = packet(in);
    var _ = answer.readInt("version");
    timeoutMillis = answer.readInt("timeout");
    if (timeoutMillis <= 0) {
      return false;
    }
    session = answer.readLong("session");
    password = answer.readBuffer("password");
    connected = true;
    proofs.forEach(proof -> write(new RequestHeader(PROOF, OpCode.auth), proof));
    watches
        .restoring(zxid)
        .ifPresent(it -> write(new RequestHeader(RESTORE, it.type()), it.body()));
    tell(KeeperState.SyncConnected);
    return true;
  }

  private void ping(Socket own) {
    machine.after(
        Duration.ofMillis(timeoutMillis / 3),
        () -> {
          if (!own.isClosed()) {
            write(new RequestHeader(PING, OpCode.ping), null);
            ping(own);
          }
        });
  }

  private InputArchive packet(DataInputStream in) throws IOException {
    int length = in.readInt();
    if (length < 0 || length > LONGEST_PACKET) {
      throw new IOException("a packet of " + length + " bytes");
    }
    byte[] bytes = new byte[length];
    in.readFully(bytes);
    heard = machine.nanos();
    return BinaryInputArchive.getArchive(new ByteArrayInputStream(bytes));
  }

  private void receive(InputArchive in) throws IOException {
    ReplyHeader header = WireCalls.read(in, new ReplyHeader());
    if (header.getXid() == EVENT) {
      WatchedEvent event =
          new WatchedEvent(WireCalls.read(in, new WatcherEvent()), header.getZxid());
      if (watches.fire(event.getType(), event.getPath())) {
        watcher.process(event);
      }
    } else if (header.getXid() > 0) {
      Sent sent = pending.peek();
      if (sent == null || sent.id != header.getXid()) {
        throw new IOException("a reply out of order");
      }
      Reply reply =
          header.getErr() == 0
              ? sent.call.decoder().read(in)
              : ErrorMeanings.reply(header.getErr(), () -> new Reply.Unknown("no reply"));
      zxid = header.getZxid() > 0 ? header.getZxid() : zxid;
      watches.answered(sent.request, header.getErr());
      pending.remove().to.accept(reply);
    }
  }

  /** The driver calls this too, and must not wait. */
  private void write(Record head, @Nullable Record body) {
    Socket current = Objects.requireNonNull(socket);
    var _ =
        machine.start(() -> {
          try {
            ByteArrayOutputStream bytes = new ByteArrayOutputStream();
            BinaryOutputArchive out = BinaryOutputArchive.getArchive(bytes);
            out.writeInt(0, "length");
            head.serialize(out, "");
            if (body != null) {
              body.serialize(out, "");
            }
            byte[] packet = bytes.toByteArray();
            current
                .getOutputStream()
                .write(ByteBuffer.wrap(packet).putInt(packet.length - 4).array());
          } catch (IOException _) {
            // The reader finds the connection broken too.
          }
        });
  }

  @Override
  public void send(Request request, Consumer<Reply> completion) {
    try {
      WireCalls.validate(request);
    } catch (IllegalArgumentException e) {
      completion.accept(new Reply.NotDone(ErrorText.message(e)));
      return;
    }
    if (request instanceof Request.Prove(String user, String secret)) {
      proofs.add(
          new AuthPacket(0, "digest", (user + ":" + secret).getBytes(StandardCharsets.UTF_8)));
      write(new RequestHeader(PROOF, OpCode.auth), proofs.getLast());
      completion.accept(new Reply.Done(null, null, null));
    } else {
      send(
          new Sent(
              ++lastId,
              request,
              WireCalls.of(request, status.contains(" version: 3.4.")),
              completion));
    }
  }

  private void send(Sent sent) {
    pending.add(sent);
    write(new RequestHeader(sent.id, sent.call.type()), sent.call.body());
  }

  @Override
  public void end(Consumer<Reply> answer) {
    ending = true;
    send(new Sent(++lastId, null, WireCalls.bare(OpCode.closeSession, null, null), answer));
  }

  @Override
  public void move(String target) {
    address = target;
    disconnect();
  }

  private void disconnect() {
    try (Socket _ = socket) {
      // Closing wakes the reader.
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public boolean isConnected() {
    return connected && !ending && socket != null && !socket.isClosed();
  }

  /** A move closes any connection that is under way. */
  @Override
  public boolean isWhereItShallBe() {
    return true;
  }

  @Override
  public long getSessionId() {
    return session;
  }

  @Override
  public int getSessionTimeout() {
    return timeoutMillis;
  }

  @Override
  public void abandon() {
    stopped = true;
    disconnect();
  }

  @Override
  public void close() {
    if (isConnected()) {
      end(_ -> abandon());
    } else {
      abandon();
    }
  }
}
