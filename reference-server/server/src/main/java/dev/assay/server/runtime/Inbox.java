package dev.assay.server.runtime;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.DefaultMaxMessagesRecvByteBufAllocator;
import io.netty.handler.codec.ByteToMessageDecoder;
import io.netty.handler.codec.CorruptedFrameException;
import org.jspecify.annotations.Nullable;

/**
 * What has come on one connection and was not taken yet, as frames: four bytes of length, and as
 * many bytes. Only on the loop's thread.
 */
final class Inbox {
  private final ByteBufAllocator memory;
  private ByteBuf bytes = Unpooled.EMPTY_BUFFER;
  private boolean borrowed;
  private boolean closed;

  /** The one buffer that all sockets of a loop are read into, in turn. */
  static final class Shared extends DefaultMaxMessagesRecvByteBufAllocator {
    private static final int BYTES = 64 << 10;
    private static final int READS_AT_ONCE = 16;

    private final ByteBuf buffer = Unpooled.directBuffer(BYTES, BYTES);

    Shared() {
      super(READS_AT_ONCE);
    }

    /** Not behind TLS, which keeps the buffers that it is given. */
    void offer(Channel channel) {
      if (Network.plain(channel)) {
        channel.config().setRecvByteBufAllocator(this);
      }
    }

    /** When the loop has ended. */
    void release() {
      buffer.release();
    }

    @Override
    public MaxMessageHandle newHandle() {
      return new MaxMessageHandle() {
        @Override
        public ByteBuf allocate(ByteBufAllocator unused) {
          return buffer.clear().retain();
        }

        @Override
        public int guess() {
          return BYTES;
        }
      };
    }
  }

  Inbox(ByteBufAllocator memory) {
    this.memory = memory;
  }

  /** Takes what was read. {@link #keepRest} must follow before anything else is read. */
  void add(ByteBuf read) {
    if (closed) {
      read.release();
    } else if (bytes.isReadable()) {
      bytes = ByteToMessageDecoder.MERGE_CUMULATOR.cumulate(memory, bytes, read);
    } else {
      replace(read);
      borrowed = true;
    }
  }

  /** The next whole frame, if there is one; throws when its length is beyond the limit. */
  byte @Nullable [] next(int maxBytes) {
    if (bytes.readableBytes() < Integer.BYTES) {
      return null;
    }
    int length = bytes.getInt(bytes.readerIndex());
    if (length < 0 || length > maxBytes) {
      throw new CorruptedFrameException(
          "a frame of %d bytes, but at most %d are allowed".formatted(length, maxBytes));
    }
    if (bytes.readableBytes() - Integer.BYTES < length) {
      return null;
    }
    byte[] frame = new byte[length];
    bytes.skipBytes(Integer.BYTES).readBytes(frame);
    return frame;
  }

  /** All that was not taken, for what is no frame. */
  ByteBuf unread() {
    return bytes;
  }

  /** Gives back the buffer that was read into, and the room of what was taken. */
  void keepRest() {
    if (!bytes.isReadable()) {
      replace(Unpooled.EMPTY_BUFFER);
    } else if (borrowed) {
      replace(memory.buffer(bytes.readableBytes()).writeBytes(bytes));
    } else {
      bytes.discardSomeReadBytes();
    }
  }

  /** Drops what is there, and all that still comes. */
  void close() {
    closed = true;
    replace(Unpooled.EMPTY_BUFFER);
  }

  private void replace(ByteBuf other) {
    bytes.release();
    bytes = other;
    borrowed = false;
  }
}
