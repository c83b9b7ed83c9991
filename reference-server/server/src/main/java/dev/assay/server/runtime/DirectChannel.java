package dev.assay.server.runtime;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandler;
import io.netty.channel.ChannelOutboundBuffer;
import io.netty.channel.IoEvent;
import io.netty.channel.IoRegistration;
import io.netty.channel.nio.NioIoEvent;
import io.netty.channel.nio.NioIoOps;
import io.netty.channel.socket.nio.NioSocketChannel;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.util.Objects;
import java.util.function.IntSupplier;
import org.jspecify.annotations.Nullable;

/**
 * A connection whose bytes bypass Netty's pipeline and allocator, unless it uses TLS. Netty still
 * connects, closes, and queues what the socket does not take. Loop thread only.
 */
final class DirectChannel extends NioSocketChannel {
  /** The most bytes in one read or write. */
  static final int BYTES = 64 << 10;

  /** After this many reads, the other sockets have their turn. */
  private static final int READS_AT_ONCE = 16;

  private final Buffers buffers;
  private final SocketChannel socket = javaChannel();
  private @Nullable Reader reader;
  private boolean plain;

  /** The buffers that all connections of a loop use in turn. */
  static final class Buffers {
    private final ByteBuffer output = ByteBuffer.allocateDirect(BYTES);
    private final ByteBuffer input = ByteBuffer.allocateDirect(BYTES);
    private final ByteBuf received = Unpooled.wrappedBuffer(input);
  }

  private record Reader(
      ChannelInboundHandler handler, ChannelHandlerContext context, IntSupplier mostBytes) {}

  /** An outgoing connection. */
  DirectChannel(Buffers buffers) {
    this.buffers = buffers;
  }

  DirectChannel(Buffers buffers, Channel listener, SocketChannel accepted) {
    super(listener, accepted);
    this.buffers = buffers;
  }

  /**
   * Passes input straight to the context's handler, which must not keep the buffer. {@code
   * mostBytes} bounds each read.
   */
  static void readInto(ChannelHandlerContext context, IntSupplier mostBytes) {
    if (context.channel() instanceof DirectChannel channel) {
      channel.reader = new Reader((ChannelInboundHandler) context.handler(), context, mostBytes);
    }
  }

  /** Writes what the socket takes at once, or nothing if TLS is on or earlier bytes are pending. */
  void tryWrite(ByteBuffer bytes) {
    ChannelOutboundBuffer earlier = unsafe().outboundBuffer();
    if (earlier != null && earlier.isEmpty() && isPlain()) {
      try {
        int start = bytes.position();
        bytes.position(start + socket.write(buffers.output.clear().put(bytes).flip()));
      } catch (IOException e) {
        pipeline().fireExceptionCaught(e);
      }
    }
  }

  /** Whether there is only one handler, so none for TLS or for detecting it. */
  private boolean isPlain() {
    plain = plain || Objects.equals(pipeline().first(), pipeline().last());
    return plain;
  }

  private void readFor(Reader to) throws Exception {
    boolean more = true;
    for (int reads = 0; more && reads < READS_AT_ONCE && socket.isOpen(); reads++) {
      int most = Math.min(BYTES, to.mostBytes().getAsInt());
      int read = socket.read(buffers.input.clear().limit(most));
      if (read > 0) {
        to.handler().channelRead(to.context(), buffers.received.setIndex(0, read).retain());
      } else if (read < 0) {
        // Netty finds the end of input too, and reports it.
        unsafe().read();
      }
      more = read == most && config().isAutoRead();
    }
  }

  @Override
  protected AbstractNioUnsafe newUnsafe() {
    return new NioByteUnsafe() {
      @Override
      public void handle(IoRegistration registration, IoEvent event) {
        NioIoOps ready = ((NioIoEvent) event).ops();
        Reader to = reader;
        if (to == null || !ready.contains(NioIoOps.READ) || !isPlain()) {
          super.handle(registration, event);
          return;
        }
        try {
          if (ready.contains(NioIoOps.WRITE)) {
            forceFlush();
          }
          readFor(to);
        } catch (Throwable e) {
          pipeline().fireExceptionCaught(e);
        }
      }
    };
  }
}
