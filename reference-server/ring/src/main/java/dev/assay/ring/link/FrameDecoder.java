package dev.assay.ring.link;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.codec.CorruptedFrameException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;

/**
 * Splits the stream into frames with a four-byte length prefix. It can pause before any frame, and
 * then holds at most the rest of one socket read.
 */
public final class FrameDecoder extends ChannelInboundHandlerAdapter {
  private final int maxBytes;
  private final ArrayDeque<ByteBuf> unread = new ArrayDeque<>();
  private final byte[] length = new byte[Integer.BYTES];
  private IntPredicate admits = _ -> true;
  private @Nullable ChannelHandlerContext context;
  private byte @Nullable [] frame;

  /** The bytes received of the current frame, or else of its length prefix. */
  private int filled;

  private int limit;
  private boolean reading = true;
  private boolean stopped;
  private boolean resuming;

  /** {@code firstBytes} limits the handshake frame and {@code maxBytes} all later ones. */
  public FrameDecoder(int firstBytes, int maxBytes) {
    this.limit = firstBytes;
    this.maxBytes = maxBytes;
  }

  void admitBy(IntPredicate admission) {
    admits = admission;
  }

  int receiving() {
    return frame == null ? 0 : frame.length;
  }

  /** Whether another frame may begin. None is delivered during this call. */
  void read(boolean on) {
    reading = on;
    ChannelHandlerContext added = context;
    if (on && stopped && !resuming && added != null) {
      resuming = true;
      added.executor().execute(() -> resume(added));
    }
  }

  private void resume(ChannelHandlerContext added) {
    resuming = false;
    try {
      decode(added);
    } catch (RuntimeException failure) {
      added.fireExceptionCaught(failure);
    }
  }

  @Override
  public void handlerAdded(ChannelHandlerContext added) {
    context = added;
  }

  @Override
  public void handlerRemoved(ChannelHandlerContext removed) {
    unread.forEach(ByteBuf::release);
    unread.clear();
    frame = null;
  }

  @Override
  public void channelRead(ChannelHandlerContext added, Object message) {
    unread.add((ByteBuf) message);
    decode(added);
  }

  private void decode(ChannelHandlerContext added) {
    stopped = false;
    while (added.channel().isOpen() && (frame != null || fill(length))) {
      if (frame == null) {
        frame = admitted();
        stopped = frame == null;
        filled = stopped ? filled : 0;
      }
      byte[] next = frame;
      if (next == null || !fill(next)) {
        break;
      }
      frame = null;
      filled = 0;
      limit = maxBytes;
      added.fireChannelRead(next);
    }
    if (added.channel().config().isAutoRead() == stopped) {
      added.channel().config().setAutoRead(!stopped);
    }
  }

  private byte @Nullable [] admitted() {
    int bytes = ByteBuffer.wrap(length).getInt();
    if (bytes < 0 || bytes > limit) {
      throw new CorruptedFrameException(
          "a frame of %d bytes exceeds the limit of %d bytes (wrong protocol?)"
              .formatted(bytes, limit));
    }
    return reading && admits.test(bytes) ? new byte[bytes] : null;
  }

  /** Returns whether the target is full. */
  private boolean fill(byte[] target) {
    while (filled < target.length && !unread.isEmpty()) {
      ByteBuf source = unread.element();
      int bytes = Math.min(target.length - filled, source.readableBytes());
      source.readBytes(target, filled, bytes);
      filled += bytes;
      if (!source.isReadable()) {
        unread.remove().release();
      }
    }
    return filled == target.length;
  }
}
