package dev.assay.server.runtime;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.Unpooled;
import io.netty.handler.codec.ByteToMessageDecoder;
import io.netty.handler.codec.CorruptedFrameException;
import org.jspecify.annotations.Nullable;

/** One connection's unprocessed input, as frames with a 4-byte length. Loop thread only. */
final class Inbox {
  private final ByteBufAllocator memory;
  private ByteBuf bytes = Unpooled.EMPTY_BUFFER;
  private boolean borrowed;
  private boolean closed;

  Inbox(ByteBufAllocator memory) {
    this.memory = memory;
  }

  /** Adds received bytes. {@link #keepRest} must follow before any other socket is read. */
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

  /** The next complete frame, or null; throws if its length exceeds the limit. */
  byte @Nullable [] next(int maxBytes) {
    int length = nextLength();
    if (length < 0 || length > maxBytes) {
      throw new CorruptedFrameException(
          "a frame of %d bytes exceeds the limit of %d".formatted(length, maxBytes));
    }
    if (bytes.readableBytes() - Integer.BYTES < length) {
      return null;
    }
    byte[] frame = new byte[length];
    bytes.skipBytes(Integer.BYTES).readBytes(frame);
    return frame;
  }

  /** The length of the next frame; 0 if it is not known yet. */
  int nextLength() {
    return bytes.readableBytes() < Integer.BYTES ? 0 : bytes.getInt(bytes.readerIndex());
  }

  /** All unprocessed bytes, for input that is not framed. */
  ByteBuf unread() {
    return bytes;
  }

  /** Releases the shared read buffer and the space of the processed bytes. */
  void keepRest() {
    if (!bytes.isReadable()) {
      replace(Unpooled.EMPTY_BUFFER);
    } else if (borrowed) {
      replace(memory.buffer(bytes.readableBytes()).writeBytes(bytes));
    } else {
      bytes.discardSomeReadBytes();
    }
  }

  /** Discards all current and future input. */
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
