package dev.assay.virtual.kernel;

import dev.assay.virtual.io.Counter;
import dev.assay.virtual.io.VirtualFile;
import dev.assay.virtual.linux.Bytes;
import dev.assay.virtual.linux.Errno;
import dev.assay.virtual.linux.Native;
import dev.assay.virtual.net.Address;
import dev.assay.virtual.net.DatagramSocket;
import dev.assay.virtual.net.SocketFile;
import dev.assay.virtual.net.StreamSocket;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/** Reading and writing. Real files are left to {@link FileCalls} and the real kernel. */
final class TransferCalls {
  private static final int PEEK = 0x2;
  private static final int TRUNCATED = 0x20;
  private static final int DONT_WAIT = 0x40;
  private static final int WAIT_FOR_ALL = 0x100;
  private static final int ERROR_QUEUE = 0x2000;
  private static final int NO_SIGNAL = 0x4000;
  private static final int SIGPIPE = 13;
  private static final int HEADER_BYTES = 56;
  private static final int CHUNK_BYTES = 1 << 20;

  private TransferCalls() {}

  private interface Transfer {
    long with(Call call, VirtualFile file);
  }

  /** What is done with the sender's address and a datagram's true length. */
  private interface Report {
    void of(@Nullable Address from, boolean truncated);
  }

  static void addTo(CallTable table) {
    Report none = (_, _) -> {};
    table.on("read", emulated((call, file) -> receive(call, file, plain(call), 0, none)));
    table.on("readv", emulated((call, file) -> receive(call, file, vector(call), 0, none)));
    table.on("recvfrom", emulated(TransferCalls::receiveFrom));
    table.on("recvmsg", emulated((call, file) -> receiveMessage(call, file, call.intArg(2))));
    table.on(
        "recvmmsg",
        emulated((call, file) -> one(call, receiveMessage(call, file, call.intArg(3)))));
    table.on("write", call -> write(call, plain(call)));
    table.on("writev", call -> write(call, vector(call)));
    table.on("sendto", emulated(TransferCalls::sendTo));
    table.on("sendmsg", emulated((call, file) -> sendMessage(call, file, call.intArg(2))));
    table.on(
        "sendmmsg", emulated((call, file) -> one(call, sendMessage(call, file, call.intArg(3)))));
  }

  static Buffers plain(Call call) {
    return Buffers.of(call, call.arg(1), call.arg(2));
  }

  static Buffers vector(Call call) {
    return Buffers.vector(call, call.arg(1), call.intArg(2));
  }

  /** The file of the first argument. A blocked call keeps it, even if the descriptor is reused. */
  static @Nullable VirtualFile file(Call call) {
    if (call.first) {
      call.memo = call.process.descriptors.emulated(call.intArg(0));
    }
    if (call.memo instanceof VirtualFile file) {
      Errno.require(!file.isClosed(), Errno.EBADF);
      return file;
    }
    return null;
  }

  private static CallTable.Handler emulated(Transfer transfer) {
    return call -> {
      VirtualFile file = file(call);
      return file == null ? Call.PASS : transfer.with(call, file);
    };
  }

  /** The calls for several messages may transfer just one. */
  private static long one(Call call, long result) {
    if (result >= 0) {
      call.put(call.arg(1) + HEADER_BYTES, Bytes.ofInts((int) result));
    }
    return Math.min(result, 1);
  }

  /** Blocks until the file may be ready, unless the caller does not want to wait. */
  static long await(Call call, VirtualFile file, int event, int flags) {
    long timeout =
        file instanceof SocketFile socket
            ? event == VirtualFile.IN ? socket.receiveNanos : socket.sendNanos
            : 0;
    if (timeout > 0) {
      call.timeout(timeout);
    }
    if (file.nonBlocking || (flags & DONT_WAIT) != 0 || call.expired()) {
      return call.progress > 0 ? call.progress : -Errno.EAGAIN;
    }
    call.watch(file, event);
    long result = call.block(timeout > 0 ? Call.INTERRUPTIBLE : Call.RESTARTABLE);
    return result != Call.BLOCKED && call.progress > 0 ? call.progress : result;
  }

  private static long receive(Call call, VirtualFile file, Buffers to, int flags, Report report) {
    Errno.require((flags & ERROR_QUEUE) == 0, Errno.EAGAIN);
    int room = to.size() - (int) call.progress;
    SocketFile.Received received;
    if (file instanceof SocketFile socket) {
      received = socket.receive(room, (flags & PEEK) != 0);
    } else {
      byte[] bytes = file.read(room);
      received = bytes == null ? null : new SocketFile.Received(bytes, null);
    }
    if (received == null) {
      return await(call, file, VirtualFile.IN, flags);
    }
    call.thread.idlePolls = 0;
    int length = received.bytes().length;
    call.progress += to.scatter((int) call.progress, received.bytes());
    if ((flags & (WAIT_FOR_ALL | PEEK)) == WAIT_FOR_ALL
        && file instanceof StreamSocket
        && length > 0
        && length < room) {
      return receive(call, file, to, flags, report);
    }
    report.of(received.from(), length > room);
    return (flags & TRUNCATED) != 0 ? length : call.progress;
  }

  private static long receiveFrom(Call call, VirtualFile file) {
    Report report = (from, _) -> SocketCalls.putAddress(call, file, from, call.arg(4), call.arg(5));
    return receive(call, file, plain(call), call.intArg(3), report);
  }

  private static long receiveMessage(Call call, VirtualFile file, int flags) {
    long address = call.arg(1);
    ByteBuffer header = call.struct(address, HEADER_BYTES);
    Report report =
        (from, truncated) -> {
          SocketCalls.putAddress(call, file, from, header.getLong(0), address + 8);
          call.put(address + 40, Bytes.ofInts(0, 0, truncated ? TRUNCATED : 0));
        };
    Buffers to = Buffers.vector(call, header.getLong(16), header.getLong(24));
    return receive(call, file, to, flags, report);
  }

  private static long write(Call call, Buffers from) {
    VirtualFile file = file(call);
    return file == null ? FileCalls.write(call, from, -1) : send(call, file, from, 0, null);
  }

  private static long sendTo(Call call, VirtualFile file) {
    return send(
        call, file, plain(call), call.intArg(3), target(call, file, call.arg(4), call.intArg(5)));
  }

  private static long sendMessage(Call call, VirtualFile file, int flags) {
    ByteBuffer header = call.struct(call.arg(1), HEADER_BYTES);
    if (header.getLong(40) != 0 && file instanceof SocketFile it && it.family == Address.UNIX) {
      throw CallTable.unsupported(call, " to pass descriptors or credentials");
    }
    Buffers from = Buffers.vector(call, header.getLong(16), header.getLong(24));
    return send(call, file, from, flags, target(call, file, header.getLong(0), header.getInt(8)));
  }

  private static @Nullable Address target(Call call, VirtualFile file, long address, int length) {
    return address != 0 && length > 0 && file instanceof DatagramSocket socket
        ? SocketCalls.address(call, socket, address, length)
        : null;
  }

  private static long send(
      Call call, VirtualFile file, Buffers from, int flags, @Nullable Address to) {
    do {
      int count = offer(call, file, from.gather((int) call.progress, CHUNK_BYTES), flags, to);
      if (count == VirtualFile.FULL) {
        return await(call, file, VirtualFile.OUT, flags);
      }
      call.progress += count;
    } while (call.progress < from.size() && !(file instanceof Counter));
    return call.progress;
  }

  private static int offer(
      Call call, VirtualFile file, byte[] bytes, int flags, @Nullable Address to) {
    try {
      int count = file instanceof SocketFile socket ? socket.send(bytes, to) : file.write(bytes);
      if (count != VirtualFile.FULL) {
        call.kernel.fingerprint.wrote(bytes);
        call.thread.idlePolls = 0;
      }
      return count;
    } catch (Errno refused) {
      if (refused.code == Errno.EPIPE && (flags & NO_SIGNAL) == 0) {
        Native.killThread(call.process.pid, call.thread.tid, SIGPIPE);
        call.thread.signalled();
      }
      throw refused;
    }
  }
}
