package dev.assay.server.runtime;

import dev.assay.server.bytes.ByteWriter;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The output of one connection: length-prefixed frames, with the small ones of a loop turn combined
 * in one write. Bytes that the socket does not take wait on the heap, uncopied; only one chunk is
 * in direct memory. Loop thread only.
 */
final class Outbox {
  /** Output of this size is flushed without waiting for the end of the turn. */
  private static final int FULL_BYTES = DirectChannel.BYTES / 4;

  private static final int CHUNK_BYTES = 32 << 10;

  private final Channel channel;
  private final NodeLoop loop;
  private final Runnable progress;
  private final Runnable flush = this::flush;
  private final ArrayDeque<ByteBuffer> backlog = new ArrayDeque<>();
  private @Nullable ByteWriter frames;
  private long unsent;
  private boolean writing;
  private boolean urgent;

  /** The buffers that all connections of a loop use in turn. */
  static final class Shared {
    /** Each held at most {@code FULL_BYTES} and one more small frame. */
    private static final int MOST_FREE = 8;

    private final ArrayDeque<ByteWriter> free = new ArrayDeque<>();

    private ByteWriter take() {
      return free.isEmpty() ? new ByteWriter() : free.pop();
    }

    private void recycle(ByteWriter used) {
      if (free.size() < MOST_FREE) {
        free.push(used.clear());
      }
    }
  }

  /** {@code progress} runs when the socket has taken bytes that had to wait. */
  Outbox(Channel channel, NodeLoop loop, Runnable progress) {
    this.channel = channel;
    this.loop = loop;
    this.progress = progress;
  }

  /** Output to another node goes first, so that its sync starts as early as this node's. */
  static Outbox toPeer(Channel channel, NodeLoop loop) {
    Outbox outbox = new Outbox(channel, loop, () -> {});
    outbox.urgent = true;
    return outbox;
  }

  void add(byte[] frame) {
    if (frame.length >= FULL_BYTES) {
      add(List.of(ByteBuffer.wrap(frame)));
      return;
    }
    if (frames == null) {
      frames = loop.writes.take();
      if (urgent) {
        loop.firstAtEndOfTurn(flush);
      } else {
        loop.atEndOfTurn(flush);
      }
    }
    if (frames.bytes(frame).size() >= FULL_BYTES) {
      flush();
    }
  }

  /** Adds one frame in parts, which are not copied and must not change. */
  void add(List<ByteBuffer> parts) {
    flush();
    int length = parts.stream().mapToInt(ByteBuffer::remaining).sum();
    backlog.add(ByteBuffer.allocate(Integer.BYTES).putInt(0, length));
    backlog.addAll(parts);
    unsent += Integer.BYTES + length;
    write();
  }

  /** How many bytes wait for the socket; 0 if it has taken all that was offered. */
  long unsent() {
    return unsent == 0 || frames == null ? unsent : unsent + frames.size();
  }

  /** Whether more than {@code bytes} are waiting for the socket. */
  boolean behind(long bytes) {
    return channel.isOpen() && unsent > bytes;
  }

  void flush() {
    if (frames != null) {
      ByteWriter taken = frames;
      ByteBuffer bytes = taken.view();
      frames = null;
      if (unsent == 0 && channel instanceof DirectChannel direct) {
        direct.tryWrite(bytes);
      }
      if (bytes.hasRemaining()) {
        // A copy, since the array may be far larger than the bytes that count as unsent.
        unsent += bytes.remaining();
        backlog.add(ByteBuffer.allocate(bytes.remaining()).put(bytes).flip());
        write();
      }
      loop.writes.recycle(taken);
    }
  }

  private void write() {
    while (!writing && !backlog.isEmpty() && channel.isOpen()) {
      int size = (int) Math.min(CHUNK_BYTES, unsent);
      ByteBuf chunk = channel.alloc().ioBuffer(size, size);
      while (chunk.isWritable()) {
        ByteBuffer next = backlog.element();
        int length = Math.min(next.remaining(), chunk.writableBytes());
        chunk.writeBytes(next.slice(next.position(), length));
        if (!next.position(next.position() + length).hasRemaining()) {
          backlog.remove();
        }
      }
      ChannelFuture written = channel.writeAndFlush(chunk);
      writing = !written.isDone();
      if (writing) {
        var _ = written.addListener(_ -> written(size));
      } else {
        unsent -= size;
      }
    }
  }

  private void written(int size) {
    writing = false;
    unsent -= size;
    write();
    progress.run();
  }

  /** Drops the unsent bytes, except for the chunk being written. */
  void dropBacklog() {
    flush();
    backlog.forEach(part -> unsent -= part.remaining());
    backlog.clear();
  }

  /** Closes the connection after writing what the kernel takes at once. */
  void close() {
    dropBacklog();
    var _ = channel.close();
  }

  @Override
  public String toString() {
    return channel.toString();
  }
}
