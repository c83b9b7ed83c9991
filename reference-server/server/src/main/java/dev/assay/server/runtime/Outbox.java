package dev.assay.server.runtime;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import org.jspecify.annotations.Nullable;

/**
 * What is sent on one connection: each frame behind its length, and those of a turn of the loop in
 * one write. Only on the loop's thread.
 */
final class Outbox {
  private static final int FIRST_BYTES = 512;

  /** So much does not wait for the end of the turn. */
  private static final int FULL_BYTES = 64 << 10;

  private final Channel channel;
  private final NodeLoop loop;
  private final Runnable flush = this::flush;
  private @Nullable ByteBuf frames;

  Outbox(Channel channel, NodeLoop loop) {
    this.channel = channel;
    this.loop = loop;
  }

  void add(byte[] frame) {
    if (frames == null) {
      frames = channel.alloc().ioBuffer(Math.max(FIRST_BYTES, Integer.BYTES + frame.length));
      loop.atEndOfTurn(flush);
    }
    if (frames.writeInt(frame.length).writeBytes(frame).readableBytes() >= FULL_BYTES) {
      flush();
    }
  }

  /** Whether the other side has not taken so many bytes that were written. */
  boolean behind(long bytes) {
    return channel.isOpen() && channel.bytesBeforeWritable() > bytes;
  }

  void flush() {
    ByteBuf written = frames;
    if (written != null) {
      frames = null;
      var _ = channel.writeAndFlush(written, channel.voidPromise());
    }
  }

  /** Ends the connection behind what the kernel takes at once. */
  void close() {
    flush();
    var _ = channel.close();
  }

  @Override
  public String toString() {
    return channel.toString();
  }
}
