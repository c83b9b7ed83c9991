package dev.assay.virtual.net;

import java.nio.ByteBuffer;
import java.util.List;

/** A network interface of a guest. Each has {@code lo} and {@code eth0}, and no default route. */
public record Interface(int index, String name, int ip, int prefix) {
  /** Of {@code eth0}. */
  static final int MTU = 1_500;

  public static List<Interface> of(NetHost host) {
    return List.of(
        new Interface(1, "lo", Address.LOOPBACK, 8), new Interface(2, "eth0", host.ip, 24));
  }

  public boolean isLoopback() {
    return index == 1;
  }

  /** UP and RUNNING, with LOOPBACK, or with BROADCAST and MULTICAST. */
  public int flags() {
    return isLoopback() ? 0x49 : 0x1043;
  }

  /** ARPHRD_LOOPBACK or ARPHRD_ETHER. */
  public short hardware() {
    return (short) (isLoopback() ? 772 : 1);
  }

  public byte[] mac() {
    return isLoopback() ? new byte[6] : ByteBuffer.allocate(6).put((byte) 2).putInt(2, ip).array();
  }

  public int mtu() {
    return isLoopback() ? 65_536 : MTU;
  }

  public int mask() {
    return -1 << (Integer.SIZE - prefix);
  }

  public int broadcast() {
    return isLoopback() ? 0 : ip | ~mask();
  }
}
