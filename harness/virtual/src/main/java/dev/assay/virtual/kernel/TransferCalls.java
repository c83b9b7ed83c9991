package dev.assay.virtual.kernel;

import dev.assay.virtual.io.Counter;
import dev.assay.virtual.io.VirtualFile;
import dev.assay.virtual.linux.Errno;
import dev.assay.virtual.linux.Native;
import dev.assay.virtual.net.Message;
import dev.assay.virtual.net.Option;
import dev.assay.virtual.net.SocketFile;
import dev.assay.virtual.net.StreamSocket;
import dev.assay.virtual.net.UnixSocket;
import java.util.List;
import java.util.Objects;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;

/** Reading and writing. Real files are left to {@link FileCalls} and the real kernel. */
final class TransferCalls {
  /** Flags of the calls on sockets. */
  private static final int PEEK = 0x2;

  static final int TRUNCATED = 0x20;
  static final int DONT_WAIT = 0x40;
  private static final int WAIT_FOR_ALL = 0x100;
  private static final int NO_SIGNAL = 0x4000;

  private static final int SIGPIPE = 13;
  private static final int CHUNK_BYTES = 1 << 20;

  private TransferCalls() {}

  /** What is done with a message's address and ancillary data. */
  interface Report {
    void of(Message message, boolean truncated);
  }

  static void addTo(CallTable table) {
    table.on("read", call -> file(call) == null ? Call.PASS : read(call, plain(call)));
    table.on("readv", call -> file(call) == null ? Call.PASS : read(call, vector(call)));
    table.on("write", call -> write(call, plain(call)));
    table.on("writev", call -> write(call, vector(call)));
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

  /** Blocks until the file may be ready, unless the caller does not want to wait. */
  static long await(Call call, VirtualFile file, int event, int flags) {
    long timeout =
        file instanceof SocketFile socket
            ? socket.options.get(event == VirtualFile.IN ? Option.SO_RCVTIMEO : Option.SO_SNDTIMEO)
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

  private static long read(Call call, Buffers to) {
    VirtualFile file = Objects.requireNonNull(file(call));
    if (file instanceof SignalFile signals) {
      return signals.read(call, to);
    }
    return to.size() == 0 && file instanceof SocketFile
        ? 0
        : receive(call, file, to, 0, (_, _) -> {});
  }

  static long receive(Call call, VirtualFile file, Buffers to, int flags, Report report) {
    int room = to.size() - (int) call.progress;
    Message received;
    if (file instanceof SocketFile socket) {
      received = socket.receive(room, (flags & PEEK) != 0);
    } else {
      byte[] bytes = file.read(room);
      received = bytes == null ? null : Message.of(bytes, null);
    }
    if (received == null) {
      return await(call, file, VirtualFile.IN, flags);
    }
    call.thread.idlePolls = 0;
    int length = received.bytes().length;
    boolean stream = file instanceof SocketFile it && it.type == SocketFile.STREAM;
    try {
      boolean discards = file instanceof StreamSocket && (flags & TRUNCATED) != 0;
      call.progress += discards ? length : to.scatter((int) call.progress, received.bytes());
      boolean goesOn =
          (flags & (WAIT_FOR_ALL | PEEK)) == WAIT_FOR_ALL && received.files().isEmpty();
      if (!(stream && goesOn && length > 0 && length < room)) {
        report.of(received, length > room);
        return (flags & TRUNCATED) != 0 && !stream ? length : call.progress;
      }
    } finally {
      if ((flags & PEEK) == 0) {
        received.discardFiles();
      }
    }
    return receive(call, file, to, flags, report);
  }

  private static long write(Call call, Buffers from) {
    VirtualFile file = file(call);
    if (file == null) {
      return FileCalls.write(call, from, -1);
    }
    return send(call, file, from, 0, bytes -> write(call, file, bytes));
  }

  /** Like {@link VirtualFile#write}, but a Unix socket learns who writes. */
  static int write(Call call, VirtualFile file, byte[] bytes) {
    return file instanceof UnixSocket socket
        ? socket.send(new Message(bytes, null, List.of(), List.of(), call.process.credentials))
        : file.write(bytes);
  }

  /** Hands the data to a sink, which works like {@link VirtualFile#write}, until it has all. */
  static long send(
      Call call, VirtualFile file, Buffers from, int flags, ToIntFunction<byte[]> sink) {
    boolean stream = !(file instanceof SocketFile it) || it.type == SocketFile.STREAM;
    do {
      byte[] bytes = from.gather((int) call.progress, CHUNK_BYTES);
      int count;
      try {
        count = offer(call, bytes, stream && (flags & NO_SIGNAL) == 0, sink);
      } catch (Errno refused) {
        return call.progress > 0 ? call.progress : -refused.code;
      }
      if (count == VirtualFile.FULL) {
        return await(call, file, VirtualFile.OUT, flags);
      }
      call.progress += count;
    } while (call.progress < from.size() && stream && !(file instanceof Counter));
    return call.progress;
  }

  /** With {@code signals}, a broken pipe sends SIGPIPE. */
  static int offer(Call call, byte[] bytes, boolean signals, ToIntFunction<byte[]> sink) {
    try {
      int count = sink.applyAsInt(bytes);
      if (count != VirtualFile.FULL) {
        call.kernel.fingerprint.wrote(bytes);
        call.thread.idlePolls = 0;
      }
      return count;
    } catch (Errno refused) {
      if (refused.code == Errno.EPIPE && signals) {
        Native.killThread(call.process.pid, call.thread.tid, SIGPIPE);
        call.thread.signalled();
      }
      throw refused;
    }
  }
}
