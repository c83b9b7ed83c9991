package dev.assay.virtual.net;

import dev.assay.virtual.linux.Bytes;
import dev.assay.virtual.linux.Errno;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A {@code NETLINK_ROUTE} socket, which lists a host's interfaces, addresses and routes. They never
 * change, so a subscriber gets no notices.
 */
public final class RouteSocket extends SocketFile {
  private static final int HEADER_BYTES = 16;
  private static final int MOST_REPLIES = 256;

  private static final int FAILED = 2;
  private static final int DONE = 3;
  private static final int GET_LINK = 18;
  private static final int GET_ADDRESS = 22;
  private static final int GET_ROUTE = 26;

  private static final int REQUEST = 0x1;
  private static final int MULTIPART = 0x2;
  private static final int ACKNOWLEDGE = 0x4;
  private static final int DUMP = 0x300;

  private static final int LOWER_UP = 0x10000;
  private static final byte PERMANENT = (byte) 0x80;
  private static final byte HOST_SCOPE = (byte) 254;
  private static final byte LINK_SCOPE = (byte) 253;
  private static final byte MAIN_TABLE = (byte) 254;

  /** Attributes: of links, of addresses, and of routes. */
  private enum Attribute {
    MAC(1),
    NAME(3),
    MTU(4),
    OPERATIONAL(16),
    ADDRESS(1),
    LOCAL(2),
    LABEL(3),
    BROADCAST(4),
    DESTINATION(1),
    DEVICE(4),
    SOURCE(7);

    private final int number;

    Attribute(int number) {
      this.number = number;
    }

    byte[] of(byte[] value) {
      ByteBuffer bytes = Bytes.buffer(aligned(4 + value.length));
      return Bytes.of(
          bytes.putShort((short) (4 + value.length)).putShort((short) number).put(value));
    }

    byte[] ofIp(int ip) {
      return of(Bytes.ofInts(Integer.reverseBytes(ip)));
    }
  }

  private final Deque<byte[]> replies = new ArrayDeque<>();

  public RouteSocket(NetHost host, int type) {
    super(host, Address.NETLINK, type);
    remote = Address.NONE;
  }

  private static int aligned(int bytes) {
    return (bytes + 3) & -4;
  }

  @Override
  public boolean hasLevel(int level) {
    return super.hasLevel(level) || level == Option.Level.NETLINK;
  }

  @Override
  public void bind(Address wanted) {
    local = wanted.port() == 0 ? wanted.withPort(host.nextName()) : wanted;
  }

  @Override
  public int send(Message message) {
    Errno.require(replies.size() < MOST_REPLIES, Errno.ENOBUFS);
    if (local.port() == 0) {
      bind(local);
    }
    byte[] bytes = message.bytes();
    for (int at = 0; at + HEADER_BYTES <= bytes.length && replies.size() < MOST_REPLIES; ) {
      int length = Bytes.wrap(bytes).getInt(at);
      if (length < HEADER_BYTES || length > bytes.length - at) {
        break;
      }
      // A short request is read as if it had zeros in the missing fields.
      byte[] request = Arrays.copyOfRange(bytes, at, at + length);
      answer(Bytes.wrap(Arrays.copyOf(request, Math.max(length, 2 * HEADER_BYTES))));
      at += aligned(length);
    }
    changed(IN);
    return bytes.length;
  }

  private void answer(ByteBuffer request) {
    int kind = request.getChar(4);
    int flags = request.getChar(6);
    boolean dump = (flags & DUMP) != 0;
    if ((flags & REQUEST) == 0) {
      return;
    }
    // The types come in groups of four: new, delete, get and set.
    if (kind % 4 != 2) {
      replies.add(failure(request, Errno.EPERM));
      return;
    }
    List<byte[]> bodies = bodies(kind, request, dump);
    ByteArrayOutputStream all = new ByteArrayOutputStream();
    bodies.forEach(body -> all.writeBytes(reply(request, kind - 2, dump ? MULTIPART : 0, body)));
    if (all.size() > 0) {
      replies.add(all.toByteArray());
    }
    if (dump) {
      replies.add(reply(request, DONE, MULTIPART, Bytes.ofInts(0)));
    } else if (bodies.isEmpty()) {
      replies.add(failure(request, kind == GET_ROUTE ? Errno.ENETUNREACH : Errno.ENODEV));
    } else if ((flags & ACKNOWLEDGE) != 0) {
      replies.add(failure(request, 0));
    }
  }

  private List<byte[]> bodies(int kind, ByteBuffer request, boolean dump) {
    int wanted = request.get(HEADER_BYTES);
    List<byte[]> bodies = new ArrayList<>();
    for (Interface each : Interface.of(host)) {
      if (kind == GET_LINK && (dump || isNamed(each, request))) {
        bodies.add(link(each));
      } else if (kind == GET_ADDRESS && dump && wanted != Address.INET6) {
        bodies.add(address(each));
      } else if (kind == GET_ROUTE && wanted != Address.INET6) {
        if (dump ? !each.isLoopback() : leadsTo(each, request)) {
          bodies.add(route(each));
        }
      }
    }
    if (kind == GET_ADDRESS && dump && wanted != Address.INET) {
      byte[] head = {Address.INET6, (byte) 128, PERMANENT, HOST_SCOPE, 1, 0, 0, 0};
      bodies.add(join(head, Attribute.ADDRESS.of(Address.NONE6.onLoopback().ip6())));
    }
    return bodies;
  }

  private static boolean isNamed(Interface device, ByteBuffer request) {
    return request.getInt(HEADER_BYTES + 4) == device.index()
        || Arrays.equals(attribute(request, 32, Attribute.NAME), Bytes.ofText(device.name()));
  }

  private static boolean leadsTo(Interface device, ByteBuffer request) {
    byte[] to = attribute(request, 28, Attribute.DESTINATION);
    return to.length == 4 && ((ByteBuffer.wrap(to).getInt() ^ device.ip()) & device.mask()) == 0;
  }

  private static byte[] attribute(ByteBuffer request, int from, Attribute wanted) {
    for (int at = from; at + 4 <= request.capacity() && request.getChar(at) >= 4; ) {
      if (request.getChar(at + 2) == wanted.number) {
        return Arrays.copyOfRange(Bytes.of(request), at + 4, at + request.getChar(at));
      }
      at += aligned(request.getChar(at));
    }
    return NOTHING;
  }

  private static byte[] link(Interface it) {
    return join(
        Bytes.ofInts(it.hardware() << 16, it.index(), it.flags() | LOWER_UP, 0),
        Attribute.NAME.of(Bytes.ofText(it.name())),
        Attribute.MTU.of(Bytes.ofInts(it.mtu())),
        // IF_OPER_UNKNOWN or IF_OPER_UP
        Attribute.OPERATIONAL.of(new byte[] {(byte) (it.isLoopback() ? 0 : 6)}),
        Attribute.MAC.of(it.mac()));
  }

  private static byte[] address(Interface it) {
    return join(
        new byte[] {Address.INET, (byte) it.prefix(), PERMANENT, it.isLoopback() ? HOST_SCOPE : 0},
        Bytes.ofInts(it.index()),
        Attribute.ADDRESS.ofIp(it.ip()),
        Attribute.LOCAL.ofIp(it.ip()),
        it.isLoopback() ? NOTHING : Attribute.BROADCAST.ofIp(it.broadcast()),
        Attribute.LABEL.of(Bytes.ofText(it.name())));
  }

  /** A unicast route that the kernel has added. */
  private static byte[] route(Interface it) {
    return join(
        new byte[] {Address.INET, (byte) it.prefix(), 0, 0, MAIN_TABLE, 2, LINK_SCOPE, 1},
        Bytes.ofInts(0),
        Attribute.DESTINATION.ofIp(it.ip() & it.mask()),
        Attribute.SOURCE.ofIp(it.ip()),
        Attribute.DEVICE.of(Bytes.ofInts(it.index())));
  }

  private byte[] failure(ByteBuffer request, int errno) {
    byte[] header = Arrays.copyOf(Bytes.of(request), HEADER_BYTES);
    return reply(request, FAILED, 0, join(Bytes.ofInts(-errno), header));
  }

  private byte[] reply(ByteBuffer request, int kind, int flags, byte[] body) {
    int length = HEADER_BYTES + body.length;
    return join(Bytes.ofInts(length, flags << 16 | kind, request.getInt(8), local.port()), body);
  }

  private static byte[] join(byte[]... parts) {
    ByteArrayOutputStream all = new ByteArrayOutputStream();
    Arrays.stream(parts).forEach(all::writeBytes);
    return all.toByteArray();
  }

  @Override
  public @Nullable Message receive(int most, boolean peek) {
    byte[] next = peek ? replies.peek() : replies.poll();
    return next == null ? null : Message.of(next, Address.NONE);
  }

  @Override
  public int readiness() {
    return OUT | (replies.isEmpty() ? 0 : IN);
  }
}
