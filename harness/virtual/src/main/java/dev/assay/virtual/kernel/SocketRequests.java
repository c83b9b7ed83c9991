package dev.assay.virtual.kernel;

import dev.assay.virtual.linux.Bytes;
import dev.assay.virtual.linux.Errno;
import dev.assay.virtual.net.Address;
import dev.assay.virtual.net.Interface;
import dev.assay.virtual.net.SocketFile;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;

/** The {@code ioctl} requests that only sockets have: their queues, and the host's interfaces. */
final class SocketRequests {
  private static final int SIOCOUTQ = 0x5411;
  private static final int SIOCATMARK = 0x8905;
  private static final int SIOCGIFNAME = 0x8910;
  private static final int SIOCGIFCONF = 0x8912;
  private static final int SIOCGIFFLAGS = 0x8913;
  private static final int SIOCGIFADDR = 0x8915;
  private static final int SIOCGIFDSTADDR = 0x8917;
  private static final int SIOCGIFBRDADDR = 0x8919;
  private static final int SIOCGIFNETMASK = 0x891b;
  private static final int SIOCGIFMETRIC = 0x891d;
  private static final int SIOCGIFMTU = 0x8921;
  private static final int SIOCGIFHWADDR = 0x8927;
  private static final int SIOCGIFINDEX = 0x8933;
  private static final int SIOCGIFTXQLEN = 0x8942;
  private static final int SIOCOUTQNSD = 0x894b;

  private static final int NAME_BYTES = 16;
  private static final int REQUEST_BYTES = 40;

  private SocketRequests() {}

  static boolean covers(int request) {
    return request == SIOCOUTQ || request >>> 8 == 0x89;
  }

  static long answer(Call call, SocketFile socket) {
    int request = call.intArg(1);
    List<Interface> all = Interface.of(call.guest.host);
    if (request == SIOCOUTQ || request == SIOCOUTQNSD || request == SIOCATMARK) {
      call.put(call.arg(2), Bytes.ofInts(request == SIOCOUTQ ? socket.unsent() : 0));
      return 0;
    }
    if (request == SIOCGIFCONF) {
      return list(call, all);
    }
    if (value(all.getFirst(), request).length == 0) {
      // Changes need privileges, and drivers need not answer the other queries.
      return call.refuse("made the ioctl 0x%x on a socket".formatted(request), Errno.EOPNOTSUPP);
    }
    ByteBuffer asked = call.struct(call.arg(2), REQUEST_BYTES);
    for (Interface each : all) {
      byte[] name = Bytes.ofText(each.name());
      if (request == SIOCGIFNAME
          ? asked.getInt(NAME_BYTES) == each.index()
          : Arrays.equals(Bytes.of(asked), 0, name.length, name, 0, name.length)) {
        call.put(call.arg(2), entry(each, request));
        return 0;
      }
    }
    return -Errno.ENODEV;
  }

  private static long list(Call call, List<Interface> all) {
    ByteBuffer list = call.struct(call.arg(2), 16);
    long to = list.getLong(8);
    int count = to == 0 ? all.size() : Math.clamp(list.getInt(0) / REQUEST_BYTES, 0, all.size());
    for (int at = 0; at < count && to != 0; at++) {
      call.put(to + (long) at * REQUEST_BYTES, entry(all.get(at), SIOCGIFADDR));
    }
    call.put(call.arg(2), Bytes.ofInts(count * REQUEST_BYTES));
    return 0;
  }

  /** A {@code struct ifreq}. */
  private static byte[] entry(Interface device, int request) {
    ByteBuffer entry = Bytes.buffer(REQUEST_BYTES).put(Bytes.ofText(device.name()));
    return Bytes.of(entry.put(NAME_BYTES, value(device, request)));
  }

  /** Empty for an unknown request. */
  private static byte[] value(Interface device, int request) {
    return switch (request) {
      case SIOCGIFNAME, SIOCGIFINDEX -> Bytes.ofInts(device.index());
      case SIOCGIFFLAGS -> Bytes.ofInts(device.flags());
      case SIOCGIFADDR, SIOCGIFDSTADDR -> address(device.ip());
      case SIOCGIFBRDADDR -> address(device.broadcast());
      case SIOCGIFNETMASK -> address(device.mask());
      case SIOCGIFMETRIC -> Bytes.ofInts(0);
      case SIOCGIFMTU -> Bytes.ofInts(device.mtu());
      case SIOCGIFTXQLEN -> Bytes.ofInts(1_000);
      case SIOCGIFHWADDR ->
          Bytes.of(Bytes.buffer(16).putShort(device.hardware()).put(device.mac()));
      default -> new byte[0];
    };
  }

  private static byte[] address(int ip) {
    return new Address(ip, 0).bytes(Address.INET);
  }
}
