package dev.assay.virtual.kernel;

import dev.assay.virtual.linux.Bytes;
import dev.assay.virtual.linux.Namespaces;
import dev.assay.virtual.net.Address;
import dev.assay.virtual.net.Interface;
import dev.assay.virtual.net.NetHost;
import dev.assay.virtual.net.SocketFile;
import dev.assay.virtual.net.UnixSocket;
import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** The files of {@code /proc/net} and {@code /sys/class/net}. All counters are 0. */
final class NetworkFiles {
  private static final String LOOPBACK6 = "0".repeat(31) + "1";
  private static final String ANY6 = "0".repeat(32);

  /** The flag of a listener in {@code /proc/net/unix}. */
  private static final int ACCEPTS = 0x10000;

  private NetworkFiles() {}

  /** {@code name} is relative to {@code /proc}. Null if the file is not generated. */
  static @Nullable String read(Guest guest, String name) {
    return switch (name) {
      case "net/dev" -> devices(guest);
      case "net/route" -> routes(Interface.of(guest.host).getLast());
      case "net/if_inet6" -> LOOPBACK6 + " 01 80 10 80       lo\n";
      case "net/ipv6_route" ->
          "%s 80 %s 00 %<s 00000000 00000001 00000000 80200001       lo\n"
              .formatted(LOOPBACK6, ANY6);
      case "net/tcp" -> sockets(guest, Address.INET, SocketFile.STREAM);
      case "net/tcp6" -> sockets(guest, Address.INET6, SocketFile.STREAM);
      case "net/udp" -> sockets(guest, Address.INET, SocketFile.DATAGRAM);
      case "net/udp6" -> sockets(guest, Address.INET6, SocketFile.DATAGRAM);
      case "net/raw", "net/raw6" -> sockets(guest, Address.INET, SocketFile.RAW);
      case "net/unix" -> unixSockets(guest);
      case "net/packet" -> "sk RefCnt Type Proto Iface R Rmem User Inode\n";
      case "net/netlink" -> "sk Eth Pid Groups Rmem Wmem Dump Locks Drops Inode\n";
      default -> null;
    };
  }

  /** A file below {@code /sys/class/net}, or null. */
  static @Nullable String ofInterface(Guest guest, String path) {
    for (Interface each : Interface.of(guest.host)) {
      String folder = "/sys/class/net/" + each.name() + "/";
      if (path.startsWith(folder)) {
        return switch (path.substring(folder.length())) {
          case "address" -> HexFormat.ofDelimiter(":").formatHex(each.mac()) + "\n";
          case "mtu" -> each.mtu() + "\n";
          case "ifindex" -> each.index() + "\n";
          case "flags" -> "0x%x\n".formatted(each.flags());
          case "operstate" -> each.isLoopback() ? "unknown\n" : "up\n";
          default -> null;
        };
      }
    }
    return null;
  }

  private static String devices(Guest guest) {
    StringBuilder text =
        new StringBuilder(
            "Inter-|   Receive |  Transmit\n face |bytes packets errs drop fifo frame compressed"
                + " multicast|bytes packets errs drop fifo colls carrier compressed\n");
    for (Interface each : Interface.of(guest.host)) {
      text.append("%6s:%s\n".formatted(each.name(), " 0".repeat(16)));
    }
    return text.toString();
  }

  private static String routes(Interface device) {
    return "Iface\tDestination\tGateway \tFlags\tRefCnt\tUse\tMetric\tMask\t\tMTU\tWindow\tIRTT\n"
        + "%s\t%08X\t00000000\t0001\t0\t0\t0\t%08X\t0\t0\t0\n"
            .formatted(
                device.name(),
                Integer.reverseBytes(device.ip() & device.mask()),
                Integer.reverseBytes(device.mask()));
  }

  private static String sockets(Guest guest, int family, int type) {
    StringBuilder text =
        new StringBuilder(
            "  sl  local_address rem_address   st tx_queue rx_queue tr tm->when retrnsmt   uid "
                + " timeout inode\n");
    int line = 0;
    for (NetHost.Entry each : guest.host.sockets()) {
      if (each.family() == family && each.type() == type) {
        text.append(
            String.format(
                Locale.ROOT,
                "%4d: %s %s %02X 00000000:00000000 00:00000000 00000000 %5d        0 %d 1 0\n",
                line++,
                address(each.local(), family),
                address(each.remote(), family),
                each.state(),
                Namespaces.USER,
                each.number()));
      }
    }
    return text.toString();
  }

  private static String unixSockets(Guest guest) {
    StringBuilder text = new StringBuilder("Num RefCount Protocol Flags Type St Inode Path\n");
    for (UnixSocket each : guest.host.namedSockets()) {
      text.append(
          "0000000000000000: 00000002 00000000 %08X %04X 01 %s %s\n"
              .formatted(
                  each.isListening() ? ACCEPTS : 0,
                  each.type,
                  each.number,
                  each.local().path().replace('\0', '@')));
    }
    return text.toString();
  }

  /** Linux prints each 32 bits of an address in the processor's byte order. */
  private static String address(Address address, int family) {
    ByteBuffer words = Bytes.wrap(address.ip6()).position(family == Address.INET ? 12 : 0);
    StringBuilder text = new StringBuilder();
    while (words.hasRemaining()) {
      text.append("%08X".formatted(words.getInt()));
    }
    return text + ":%04X".formatted(address.port());
  }
}
