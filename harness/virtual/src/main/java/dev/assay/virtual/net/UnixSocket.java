package dev.assay.virtual.net;

import dev.assay.virtual.linux.Bytes;
import dev.assay.virtual.linux.Errno;
import dev.assay.virtual.linux.Namespaces;
import dev.assay.virtual.net.Message.Control;
import dev.assay.virtual.net.Message.Credentials;
import java.io.ByteArrayOutputStream;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A Unix socket of any type. It loses nothing: a sender waits while the receiver's queue is full. A
 * name in the file system is known by its inode, so it can be reached from every host.
 */
public final class UnixSocket extends SocketFile {
  public static final int SCM_CREDENTIALS = 2;

  /** What a message takes of the buffer apart from its data. */
  private static final int OVERHEAD = 32;

  /** The process that has created it, or has made it listen. */
  private Credentials owner;

  private final Deque<Message> queue = new ArrayDeque<>();
  private final Deque<UnixSocket> backlog = new ArrayDeque<>();

  /** The sockets that have found its queue or backlog full. */
  private final Set<UnixSocket> waiting = new LinkedHashSet<>();

  private @Nullable UnixSocket peer;
  private @Nullable Object key;

  /** The bytes of the first message that a stream's reader has taken. */
  private int offset;

  private int queued;
  private int mostPending = -1;
  private boolean readEnded;
  private boolean writeEnded;

  public UnixSocket(int type, Credentials owner) {
    super(owner.host(), Address.UNIX, type);
    this.owner = owner;
  }

  public void pairWith(UnixSocket other) {
    peer = other;
    remote = other.local;
    other.peer = this;
    other.remote = local;
  }

  public boolean isBound() {
    return key != null;
  }

  /** Binds an abstract name, or a new one if that is empty. */
  @Override
  public void bind(Address wanted) {
    Address name =
        wanted.path().isEmpty() ? Address.named("\0%05x".formatted(host.nextName())) : wanted;
    Object own = List.of(host, name.path());
    Errno.require(!host.network.unixSockets.containsKey(own), Errno.EADDRINUSE);
    bind(name, own);
  }

  /** {@code file} identifies the socket's new file. */
  public void bind(Address name, Object file) {
    Errno.require(!isBound(), Errno.EINVAL);
    local = name;
    key = file;
    host.network.unixSockets.put(file, this);
  }

  /** The socket that is bound to a file, or with null to the abstract name. */
  public UnixSocket find(Address name, @Nullable Object file) {
    UnixSocket found =
        host.network.unixSockets.get(file == null ? List.of(host, name.path()) : file);
    if (found == null) {
      throw new Errno(Errno.ECONNREFUSED);
    }
    Errno.require(found.type == type, file == null ? Errno.ECONNREFUSED : Errno.EPROTOTYPE);
    return found;
  }

  /** Returns false if the listener's backlog is full. This socket is woken when that changes. */
  public boolean connect(UnixSocket target, Credentials caller) {
    if (type == DATAGRAM) {
      Errno.require(target.peer == null || target.peer.equals(this), Errno.EPERM);
      peer = target;
      remote = target.local;
      return true;
    }
    Errno.require(target.isListening() && !target.readEnded, Errno.ECONNREFUSED);
    Errno.require(peer == null, Errno.EISCONN);
    Errno.require(!isListening(), Errno.EINVAL);
    if (target.backlog.size() > target.mostPending) {
      target.waiting.add(this);
      return false;
    }
    UnixSocket accepted = new UnixSocket(type, target.owner);
    accepted.local = target.local;
    accepted.options.set(Option.SO_PASSCRED, target.options.bytes(Option.SO_PASSCRED));
    owner = caller;
    pairWith(accepted);
    target.backlog.add(accepted);
    target.changed(IN);
    return true;
  }

  public void disconnect() {
    peer = null;
    remote = null;
  }

  /** Clients see this process as the peer. */
  public void adopt(Credentials listener) {
    owner = listener;
  }

  @Override
  public void listen(int most) {
    Errno.require(type != DATAGRAM, Errno.EOPNOTSUPP);
    Errno.require(isBound() && peer == null, Errno.EINVAL);
    mostPending = queueLimit(most);
  }

  @Override
  public boolean isListening() {
    return mostPending >= 0;
  }

  @Override
  public boolean hasPending() {
    Errno.require(type != DATAGRAM, Errno.EOPNOTSUPP);
    Errno.require(isListening() && !(readEnded && backlog.isEmpty() && !nonBlocking), Errno.EINVAL);
    return !backlog.isEmpty();
  }

  @Override
  public UnixSocket accept() {
    wakeSenders();
    return backlog.remove();
  }

  /** A {@code struct ucred} of the peer. */
  public byte[] peerCredentials() {
    UnixSocket other = isListening() ? this : peer;
    return other == null ? Bytes.ofInts(0, -1, -1) : credentials(other.owner);
  }

  private byte[] credentials(Credentials of) {
    return Bytes.ofInts(of.pidOn(host), Namespaces.USER, Namespaces.USER);
  }

  @Override
  public int send(Message message) {
    return send(message, null);
  }

  /** {@code to} is null for the peer. */
  public int send(Message message, @Nullable UnixSocket to) {
    UnixSocket target = to == null ? peer : to;
    if (target == null) {
      throw new Errno(Errno.ENOTCONN);
    }
    if (type == DATAGRAM && target.isClosed()) {
      disconnect();
      throw new Errno(Errno.ECONNREFUSED);
    }
    Errno.require(!writeEnded && !target.readEnded, Errno.EPIPE);
    Errno.require(target.peer == null || target.peer.equals(this), Errno.EPERM);
    int length = message.bytes().length;
    Errno.require(type == STREAM || length + OVERHEAD <= capacity(), Errno.EMSGSIZE);
    if (type == STREAM && length == 0) {
      message.discardFiles();
      return 0;
    }
    if (target.queued >= capacity()) {
      target.waiting.add(this);
      return FULL;
    }
    int count = type == STREAM ? Math.min(length, capacity() - target.queued) : length;
    byte[] part = count == length ? message.bytes() : Arrays.copyOf(message.bytes(), count);
    Address from = local.path().isEmpty() ? null : local;
    target.queue.add(new Message(part, from, List.of(), message.files(), message.sender()));
    target.count(count + OVERHEAD);
    target.changed(IN);
    return count;
  }

  private int capacity() {
    return (int) options.get(Option.SO_SNDBUF);
  }

  private void count(int bytes) {
    queued += bytes;
    host.network.account(bytes);
  }

  @Override
  public @Nullable Message receive(int most, boolean peek) {
    Errno.require(type == DATAGRAM || peer != null, type == STREAM ? Errno.EINVAL : Errno.ENOTCONN);
    Message first = queue.peek();
    if (first == null) {
      throwError();
      boolean ended = readEnded && (type != DATAGRAM || !nonBlocking);
      return ended || (most == 0 && type == STREAM) ? Message.of(NOTHING, null) : null;
    }
    Message data = type == STREAM ? gather(first, most) : first;
    if (!peek) {
      consume(data.bytes().length);
    }
    List<Control> controls =
        options.isOn(Option.SO_PASSCRED) && first.sender() != null
            ? List.of(
                new Control(Option.Level.SOCKET, SCM_CREDENTIALS, credentials(first.sender())))
            : List.of();
    return new Message(data.bytes(), first.address(), controls, data.files(), first.sender());
  }

  /** A read ends after a message with files, and before one whose sender must be reported. */
  private Message gather(Message first, int most) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    int from = offset;
    for (Message each : queue) {
      if (bytes.size() == most
          || (options.isOn(Option.SO_PASSCRED) && !Objects.equals(each.sender(), first.sender()))) {
        break;
      }
      bytes.write(each.bytes(), from, Math.min(each.bytes().length - from, most - bytes.size()));
      if (from == 0 && !each.files().isEmpty()) {
        return first.with(bytes.toByteArray(), each.files());
      }
      from = 0;
    }
    return first.with(bytes.toByteArray(), List.of());
  }

  private void consume(int bytes) {
    count(-bytes);
    offset += bytes;
    while (!queue.isEmpty() && offset >= queue.element().bytes().length) {
      offset -= queue.remove().bytes().length;
      count(-OVERHEAD);
      if (type != STREAM) {
        break;
      }
    }
    wakeSenders();
    if (peer != null && peer.hasRoom()) {
      peer.changed(OUT);
    }
  }

  private void wakeSenders() {
    waiting.forEach(sender -> sender.changed(OUT));
    waiting.clear();
  }

  private boolean hasRoom() {
    return peer == null || peer.queued <= capacity() / 4;
  }

  @Override
  public int available() {
    Errno.require(!isListening(), Errno.EINVAL);
    return type == DATAGRAM && !queue.isEmpty()
        ? queue.element().bytes().length
        : queued - OVERHEAD * queue.size();
  }

  @Override
  public int unsent() {
    return peer == null ? 0 : peer.queued;
  }

  @Override
  public void shutDown(boolean reading, boolean writing) {
    end(reading, writing);
    if (peer != null && type != DATAGRAM) {
      peer.end(writing, reading);
    }
  }

  private void end(boolean reading, boolean writing) {
    readEnded |= reading;
    writeEnded |= writing;
    changed(ANY);
  }

  @Override
  public int readiness() {
    if (isListening()) {
      return (backlog.isEmpty() && !readEnded ? 0 : IN) | (readEnded && writeEnded ? HANG_UP : 0);
    }
    boolean writable = hasRoom();
    if (!writable && peer != null && type == DATAGRAM) {
      peer.waiting.add(this);
    }
    return (queue.isEmpty() ? 0 : IN)
        | (readEnded ? IN | PEER_ENDED : 0)
        | (writable ? OUT : 0)
        | ((readEnded && writeEnded) || (peer == null && type != DATAGRAM) ? HANG_UP : 0)
        | (error == 0 ? 0 : ERROR);
  }

  @Override
  protected void onClose() {
    if (key != null) {
      host.network.unixSockets.remove(key, this);
    }
    if (peer != null && type != DATAGRAM && !queue.isEmpty()) {
      peer.error = Errno.ECONNRESET;
    }
    for (; !backlog.isEmpty(); backlog.remove().close()) {
      Objects.requireNonNull(backlog.element().peer).error = Errno.ECONNRESET;
    }
    count(-queued);
    for (; !queue.isEmpty(); offset = 0) {
      Message unread = queue.remove();
      if (offset == 0) {
        unread.discardFiles();
      }
    }
    mostPending = -1;
    shutDown(true, true);
    wakeSenders();
  }
}
