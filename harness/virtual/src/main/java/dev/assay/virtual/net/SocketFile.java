package dev.assay.virtual.net;

import dev.assay.virtual.io.VirtualFile;
import dev.assay.virtual.linux.Errno;
import org.jspecify.annotations.Nullable;

/** What all sockets have in common. */
public abstract class SocketFile extends VirtualFile {
  public static final int STREAM = 1;
  public static final int DATAGRAM = 2;
  public static final int RAW = 3;
  public static final int SEQUENCED = 5;

  /** The most connections that a listener queues, as {@code net.core.somaxconn} is by default. */
  static final int MOST_PENDING = 4_096;

  static final byte[] NOTHING = {};

  public final int family;
  public final int type;

  /** Stands for its inode in {@code /proc}. */
  public final int number;

  public final Options options = new Options();

  final NetHost host;
  Address local;
  @Nullable Address remote;
  int error;

  SocketFile(NetHost host, int family, int type) {
    this.host = host;
    this.family = family;
    this.type = type;
    this.number = host.nextName();
    this.local = family == Address.INET6 ? Address.NONE6 : Address.NONE;
  }

  /** Null if the reader has to wait. A datagram is returned whole, however little was asked for. */
  public abstract @Nullable Message receive(int most, boolean peek);

  /** Like {@link #write}. Unless it is {@link #FULL} or throws, it owns the message's files. */
  public abstract int send(Message message);

  public abstract void bind(Address wanted);

  public void shutDown(boolean reading, boolean writing) {
    throw new Errno(Errno.EOPNOTSUPP);
  }

  public void listen(int backlog) {
    throw new Errno(Errno.EOPNOTSUPP);
  }

  public boolean isListening() {
    return false;
  }

  /** Whether {@link #accept} would return a connection. */
  public boolean hasPending() {
    throw new Errno(Errno.EOPNOTSUPP);
  }

  public SocketFile accept() {
    throw new Errno(Errno.EOPNOTSUPP);
  }

  /** The bytes that it has sent and that have not arrived. */
  public int unsent() {
    return 0;
  }

  /** Whether options of this level apply to it. */
  public boolean hasLevel(int level) {
    return level == Option.Level.SOCKET;
  }

  public void set(Option option, byte[] value) {
    options.set(option, value);
  }

  public final Address local() {
    return local;
  }

  public Address remote() {
    if (remote == null) {
      throw new Errno(Errno.ENOTCONN);
    }
    return remote;
  }

  /** The other end's address, also after the connection has broken. */
  public final @Nullable Address peerAddress() {
    return remote;
  }

  /** Returns the pending error, or 0, and clears it. */
  public final int takeError() {
    int pending = error;
    error = 0;
    return pending;
  }

  final void throwError() {
    Errno.require(error == 0, takeError());
  }

  static int queueLimit(int backlog) {
    return backlog < 0 ? MOST_PENDING : Math.min(backlog, MOST_PENDING);
  }

  @Override
  public final byte @Nullable [] read(int most) {
    Message received = receive(most, false);
    if (received == null) {
      return null;
    }
    received.discardFiles();
    return received.bytes();
  }

  @Override
  public final int write(byte[] bytes) {
    return send(Message.of(bytes, null));
  }
}
