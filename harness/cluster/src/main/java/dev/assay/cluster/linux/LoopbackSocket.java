package dev.assay.cluster.linux;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.net.InetAddress;
import java.nio.ByteBuffer;

/** A raw socket that delivers IP packets to one address of its own network namespace only. */
public final class LoopbackSocket implements AutoCloseable {
  private static final short INET = 2;
  private static final int RAW_CLOSE_ON_EXEC = 3 | 0x80000;
  private static final int WITH_IP_HEADER = 255;
  private static final int DONT_WAIT = 0x40;

  private final int address;
  private final int socket;

  /** Opens it in the calling thread's namespace; throws unless that has the address. */
  public LoopbackSocket(InetAddress own) throws IOException {
    address = ByteBuffer.wrap(own.getAddress()).getInt();
    socket = Libc.call("socket", INET, RAW_CLOSE_ON_EXEC, WITH_IP_HEADER);
    try (Arena arena = Arena.ofConfined()) {
      MemorySegment name = arena.allocate(16, 4);
      name.set(ValueLayout.JAVA_SHORT, 0, INET);
      name.asByteBuffer().putInt(4, address);
      if (Libc.call("bind", socket, name.address(), name.byteSize()) != 0
          || Libc.call("connect", socket, name.address(), name.byteSize()) != 0) {
        close();
        throw new IOException("cannot open a raw socket at " + own.getHostAddress());
      }
    }
  }

  /** Returns whether the packet was sent. One for any other address is not. */
  public boolean send(IpPacket packet) {
    if (packet.destination() != address || !packet.whole()) {
      return false;
    }
    try (Arena arena = Arena.ofConfined()) {
      MemorySegment bytes = arena.allocate(packet.length());
      bytes.copyFrom(MemorySegment.ofBuffer(packet.bytes()));
      return Libc.call("send", socket, bytes.address(), bytes.byteSize(), DONT_WAIT) > 0;
    }
  }

  @Override
  public void close() {
    Libc.call("close", socket);
  }
}
