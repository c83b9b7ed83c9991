package dev.assay.tools.bench;

import java.io.EOFException;
import java.io.IOException;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;

/** A non-blocking connection that carries the small frames of ZooKeeper's client protocol. */
final class FramedSocket {
  static final int CREATE = 1;
  static final int GET_DATA = 4;
  static final int SET_DATA = 5;
  static final int CLOSE = -11;
  static final int PASSWORD_BYTES = 16;

  /** Holds 256 of the benchmark's requests or replies. */
  private static final int BUFFER_BYTES = 64 << 10;

  private final SocketChannel channel;
  private final SelectionKey key;
  private final ByteBuffer in = ByteBuffer.allocate(BUFFER_BYTES);
  private final ByteBuffer out = ByteBuffer.allocate(BUFFER_BYTES);

  interface Receiver {
    /** The frame is valid only during the call. */
    void receive(ByteBuffer frame) throws IOException;
  }

  FramedSocket(SocketChannel channel, Selector selector, Object attachment) throws IOException {
    this.channel = channel;
    key = channel.configureBlocking(false).register(selector, SelectionKey.OP_READ, attachment);
    channel.setOption(StandardSocketOptions.TCP_NODELAY, true);
  }

  /** Reads once, and passes on the complete frames. */
  void read(Receiver receiver) throws IOException {
    if (channel.read(in) < 0) {
      throw new EOFException("the connection was closed by " + channel.getRemoteAddress());
    }
    in.flip();
    while (in.remaining() >= Integer.BYTES) {
      int start = in.position() + Integer.BYTES;
      int length = in.getInt(in.position());
      if (length < 0 || length > BUFFER_BYTES - Integer.BYTES) {
        throw new IOException("unexpected frame length " + length);
      }
      if (start + length > in.limit()) {
        break;
      }
      receiver.receive(in.position(start + length).slice(start, length));
    }
    in.compact();
  }

  /** Starts a frame, whose {@code length} bytes the caller puts into the returned buffer. */
  ByteBuffer frame(int length) throws IOException {
    if (out.remaining() < Integer.BYTES + length) {
      throw new IOException("too many requests are in flight");
    }
    return out.putInt(length);
  }

  /** If the socket does not take everything, the selector reports when it takes more. */
  void flush() throws IOException {
    if (out.position() > 0) {
      channel.write(out.flip());
      key.interestOps(SelectionKey.OP_READ | (out.hasRemaining() ? SelectionKey.OP_WRITE : 0));
      out.compact();
    }
  }

  static void closeAll(Selector selector) throws IOException {
    try (selector) {
      for (SelectionKey each : selector.keys()) {
        each.channel().close();
      }
    }
  }
}
