package dev.assay.server.runtime;

import dev.assay.server.bytes.ByteWriter;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelOutboundBuffer;
import io.netty.channel.nio.AbstractNioChannel;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import org.jspecify.annotations.Nullable;

/**
 * What is sent on one connection: each frame behind its length, and those of a turn of the loop in
 * one write. Only on the loop's thread.
 */
final class Outbox {
  /** So much does not wait for the end of the turn. */
  private static final int FULL_BYTES = 16 << 10;

  private final Channel channel;
  private final NodeLoop loop;
  private final Runnable flush = this::flush;
  private @Nullable ByteWriter frames;

  Outbox(Channel channel, NodeLoop loop) {
    this.channel = channel;
    this.loop = loop;
  }

  void add(byte[] frame) {
    if (frame.length >= FULL_BYTES) {
      flush();
      queue(buffer(Integer.BYTES + frame.length).writeInt(frame.length).writeBytes(frame));
      return;
    }
    if (frames == null) {
      frames = new ByteWriter();
      loop.atEndOfTurn(flush);
    }
    if (frames.bytes(frame).size() >= FULL_BYTES) {
      flush();
    }
  }

  /** Whether the other side has not taken so many bytes that were written. */
  boolean behind(long bytes) {
    return channel.isOpen() && channel.bytesBeforeWritable() > bytes;
  }

  void flush() {
    if (frames != null) {
      ByteBuffer bytes = frames.view();
      frames = null;
      writeAtOnce(bytes);
      if (bytes.hasRemaining()) {
        queue(buffer(bytes.remaining()).writeBytes(bytes));
      }
    }
  }

  /** As much as the kernel takes, where neither TLS nor earlier bytes stand in the way. */
  private void writeAtOnce(ByteBuffer bytes) {
    ChannelOutboundBuffer earlier = channel.unsafe().outboundBuffer();
    if (earlier != null
        && earlier.totalPendingWriteBytes() == 0
        && Network.plain(channel)
        && channel.unsafe() instanceof AbstractNioChannel.NioUnsafe inner
        && inner.ch() instanceof SocketChannel socket) {
      try {
        socket.write(bytes);
      } catch (IOException e) {
        bytes.position(bytes.limit());
        channel.pipeline().fireExceptionCaught(e);
      }
    }
  }

  private ByteBuf buffer(int bytes) {
    return channel.alloc().ioBuffer(bytes);
  }

  private void queue(ByteBuf bytes) {
    var _ = channel.writeAndFlush(bytes, channel.voidPromise());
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
