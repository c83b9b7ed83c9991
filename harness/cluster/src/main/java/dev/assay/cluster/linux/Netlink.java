package dev.assay.cluster.linux;

import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.List;

/** A netlink socket, and the framing of its messages. Only one thread may receive. */
final class Netlink implements AutoCloseable {
  static final int HEADER = 16;
  static final int ERROR = 2;

  private static final int FAMILY = 16;
  private static final int RAW_CLOSE_ON_EXEC = 3 | 0x80000;
  private static final int SOL_SOCKET = 1;
  private static final int SO_RCVBUF = 8;
  private static final int SO_RCVBUFFORCE = 33;
  private static final int DONT_WAIT = 0x40;
  private static final short READABLE = 1;
  private static final int READ_BYTES = 64 << 10;

  private final MemorySegment buffer = Arena.ofAuto().allocate(READ_BYTES);
  private int socket;

  /** A message or an attribute. The body is in the machine's byte order. */
  record Part(int type, ByteBuffer body) {}

  /** If the kernel lacks the protocol, the socket is not open and sends nothing. */
  Netlink(int protocol) {
    socket = Libc.call("socket", FAMILY, RAW_CLOSE_ON_EXEC, protocol);
  }

  boolean isOpen() {
    return socket >= 0;
  }

  /** In a user namespace, the kernel caps the size at {@code net.core.rmem_max}. */
  void growReceiveBuffer(int bytes) {
    try (Arena arena = Arena.ofConfined()) {
      long value = arena.allocateFrom(ValueLayout.JAVA_INT, bytes).address();
      Libc.call("setsockopt", socket, SOL_SOCKET, SO_RCVBUF, value, Integer.BYTES);
      Libc.call("setsockopt", socket, SOL_SOCKET, SO_RCVBUFFORCE, value, Integer.BYTES);
    }
  }

  boolean send(ByteBuffer message) {
    try (Arena arena = Arena.ofConfined()) {
      MemorySegment bytes = arena.allocate(message.remaining());
      bytes.copyFrom(MemorySegment.ofBuffer(message));
      return Libc.call("send", socket, bytes.address(), bytes.byteSize(), 0) == bytes.byteSize();
    }
  }

  /** Waits until there is something to receive. */
  boolean await(int millis) {
    try (Arena arena = Arena.ofConfined()) {
      MemorySegment entry = arena.allocateFrom(ValueLayout.JAVA_INT, socket, 0);
      entry.set(ValueLayout.JAVA_SHORT, 4, READABLE);
      return Libc.call("poll", entry.address(), 1, millis) > 0;
    }
  }

  /** Does not wait; the result is empty if nothing has arrived. */
  ByteBuffer receive() {
    int count = Libc.call("recv", socket, buffer.address(), READ_BYTES, DONT_WAIT);
    return ByteBuffer.wrap(buffer.asSlice(0, Math.max(0, count)).toArray(ValueLayout.JAVA_BYTE));
  }

  @Override
  public void close() {
    Libc.call("close", socket);
    socket = -1;
  }

  static List<Part> messages(ByteBuffer received) {
    return split(received, 0, HEADER);
  }

  /** The attributes that follow the fixed part of a message's body. */
  static List<Part> attributes(ByteBuffer body, int offset) {
    return split(body, offset, 4);
  }

  /** Both headers begin with a length and a type. Stops at a truncated part. */
  private static List<Part> split(ByteBuffer from, int offset, int header) {
    ByteBuffer all = from.slice().order(ByteOrder.nativeOrder());
    List<Part> parts = new ArrayList<>();
    for (int at = offset; all.limit() - at >= header; ) {
      int length = header == HEADER ? all.getInt(at) : Short.toUnsignedInt(all.getShort(at));
      int type = header == HEADER ? all.getShort(at + 4) : all.getShort(at + 2) & 0x3fff;
      if (length < header || length > all.limit() - at) {
        break;
      }
      parts.add(new Part(type, all.slice(at + header, length - header).order(all.order())));
      at += aligned(length);
    }
    return parts;
  }

  static int aligned(int length) {
    return Math.ceilDiv(length, 4) * 4;
  }
}
