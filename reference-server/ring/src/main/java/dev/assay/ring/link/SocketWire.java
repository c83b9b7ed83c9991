package dev.assay.ring.link;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.flush.FlushConsolidationHandler;
import java.net.InetSocketAddress;

/** Adapts a Netty channel to a wire. */
public final class SocketWire extends ChannelInboundHandlerAdapter implements Wire {
  private static final int FLUSH_AFTER = 256;

  private final Channel channel;
  private final FrameDecoder decoder;
  private final Wire.Receiver receiver;
  private String why = "the peer closed the connection";

  private SocketWire(Channel channel, FrameDecoder decoder, Wire.Receiver receiver) {
    this.channel = channel;
    this.decoder = decoder;
    this.receiver = receiver;
    decoder.admitBy(receiver::admits);
  }

  /** Attaches a receiver to a channel that is not active yet. */
  public static void attach(Channel channel, FrameDecoder decoder, Wire.Receiver receiver) {
    var flushes = new FlushConsolidationHandler(FLUSH_AFTER, true);
    channel.pipeline().addLast(flushes, decoder, new SocketWire(channel, decoder, receiver));
  }

  @Override
  public void send(byte[] frame) {
    var _ = write(frame);
  }

  @Override
  public void sendLast(byte[] frame) {
    var _ = write(frame).addListener(ChannelFutureListener.CLOSE);
  }

  private ChannelFuture write(byte[] frame) {
    ByteBuf out = channel.alloc().ioBuffer(Integer.BYTES + frame.length);
    return channel.writeAndFlush(out.writeInt(frame.length).writeBytes(frame));
  }

  @Override
  public boolean writable() {
    return channel.isWritable();
  }

  @Override
  public void read(boolean on) {
    decoder.read(on);
  }

  /** Strips the zone of an IPv6 address. */
  @Override
  public String address() {
    return channel.remoteAddress() instanceof InetSocketAddress remote
        ? remote.getAddress().getHostAddress().replaceAll("%.*", "")
        : "";
  }

  @Override
  public long backlog() {
    return channel.isOpen() ? channel.bytesBeforeWritable() : 0;
  }

  @Override
  public int receiving() {
    return decoder.receiving();
  }

  @Override
  public void close() {
    var _ = channel.close();
  }

  @Override
  public void channelActive(ChannelHandlerContext context) {
    receiver.opened(this);
  }

  @Override
  public void channelRead(ChannelHandlerContext context, Object message) {
    receiver.received((byte[]) message);
  }

  @Override
  public void channelWritabilityChanged(ChannelHandlerContext context) {
    receiver.writabilityChanged();
  }

  @Override
  public void channelInactive(ChannelHandlerContext context) {
    receiver.closed(why);
  }

  @Override
  public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
    why = String.valueOf(cause.getMessage());
    close();
  }

  @Override
  public String toString() {
    return channel.toString();
  }
}
