package dev.assay.virtual.kernel;

import dev.assay.virtual.io.Counter;
import dev.assay.virtual.io.Epoll;
import dev.assay.virtual.io.Pipe;
import dev.assay.virtual.io.VirtualFile;
import dev.assay.virtual.linux.Bytes;
import dev.assay.virtual.linux.Errno;
import dev.assay.virtual.linux.RealStat;
import dev.assay.virtual.net.SocketFile;
import java.nio.ByteBuffer;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Creating, copying, configuring and closing descriptors. */
final class DescriptorCalls {
  static final int NON_BLOCKING = OpenFlags.NON_BLOCKING;

  /** Commands of {@code fcntl}. */
  private static final int DUPLICATE = 0;

  private static final int GET_FLAGS = 3;
  private static final int SET_FLAGS = 4;
  private static final int SET_LEASE = 1024;
  private static final int NOTIFY = 1026;
  private static final int NOTIFIED_EVENTS = 0x3f;
  private static final int DUPLICATE_CLOSING = 1030;
  private static final int SET_PIPE_SIZE = 1031;
  private static final int GET_PIPE_SIZE = 1032;

  /** The flags that {@code F_SETFL} changes, and that the emulation uses. */
  private static final int SETTABLE = OpenFlags.APPEND | OpenFlags.DIRECT;

  /** Requests of {@code ioctl}. */
  private static final int FIONREAD = 0x541b;

  private static final int FIONBIO = 0x5421;
  private static final int FIOASYNC = 0x5452;
  private static final int FIOQSIZE = 0x5460;
  private static final int FIGETBSZ = 2;
  private static final int FIEMAP = 0xc020660b;
  private static final int BLOCK_BYTES = 4_096;

  /** The second byte of a request: of terminals, of shared extents, and of file systems' own. */
  private static final int TERMINAL = 'T';

  private static final int CLONING = 0x94;
  private static final Set<Integer> OF_FILE_SYSTEMS =
      Set.of(0, (int) 'f', (int) 'v', (int) 'X', 0xf5);

  private DescriptorCalls() {}

  static void addTo(CallTable table) {
    table.on("close", DescriptorCalls::close);
    table.on("close_range", DescriptorCalls::closeRange);
    table.on("dup dup2 dup3", DescriptorCalls::duplicate);
    table.on("pipe", call -> pipe(call, 0));
    table.on("pipe2", call -> pipe(call, call.intArg(1)));
    table.on("eventfd", call -> counter(call, 0));
    table.on("eventfd2", call -> counter(call, call.intArg(1)));
    table.on("epoll_create epoll_create1", call -> add(call, call.execute(), new Epoll(), false));
    table.on("fcntl", DescriptorCalls::control);
    table.on("ioctl", DescriptorCalls::device);
  }

  /** Gives a new real descriptor its emulated file, and returns it. Throws if it is an error. */
  static long add(Call call, long descriptor, VirtualFile file, boolean nonBlocking) {
    file.nonBlocking = nonBlocking;
    call.process.descriptors.put((int) Errno.checked(descriptor), file);
    return descriptor;
  }

  /** Executes a call that writes two descriptors to an address. */
  static long addPair(Call call, long address, VirtualFile one, VirtualFile other, int flags) {
    var _ = Errno.checked(call.execute());
    ByteBuffer pair = call.struct(address, 8);
    var _ = add(call, pair.getInt(), one, (flags & NON_BLOCKING) != 0);
    var _ = add(call, pair.getInt(), other, (flags & NON_BLOCKING) != 0);
    return 0;
  }

  private static long close(Call call) {
    call.process.descriptors.put(call.intArg(0), null);
    return Call.PASS;
  }

  private static long closeRange(Call call) {
    if (call.intArg(2) == 0) {
      long last = Integer.toUnsignedLong(call.intArg(1));
      call.process.descriptors.closeIf(each -> each >= call.intArg(0) && each <= last);
    } else if ((call.intArg(2) & 2) != 0) {
      throw CallTable.unsupported(call, " with CLOSE_RANGE_UNSHARE");
    }
    return Call.PASS;
  }

  private static long duplicate(Call call) {
    long copy = Errno.checked(call.execute());
    call.process.descriptors.put((int) copy, call.process.descriptors.get(call.intArg(0)));
    return copy;
  }

  private static long pipe(Call call, int flags) {
    notePackets(call, flags);
    Pipe pipe = new Pipe();
    return addPair(call, call.arg(0), pipe.reader, pipe.writer, flags);
  }

  private static long counter(Call call, int flags) {
    Counter counter = new Counter(Integer.toUnsignedLong(call.intArg(0)), (flags & 1) != 0);
    return add(call, call.execute(), counter, (flags & NON_BLOCKING) != 0);
  }

  /**
   * The real kernel serves the other commands: descriptor flags, locks, owners, seals and hints.
   */
  private static long control(Call call) {
    VirtualFile file = call.process.descriptors.get(call.intArg(0));
    return switch (call.intArg(1)) {
      case DUPLICATE, DUPLICATE_CLOSING -> duplicate(call);
      case LockCalls.AWAIT, LockCalls.AWAIT_OWN -> LockCalls.await(call);
      case GET_FLAGS ->
          file instanceof RealFile real && (real.flags & OpenFlags.SLOW) != 0
              ? Errno.checked(call.execute()) | (real.flags & OpenFlags.SLOW)
              : Call.PASS;
      case SET_FLAGS -> setFlags(call, file, call.intArg(2));
      // Both would send real signals, and a lease would block the next open in the real kernel.
      case SET_LEASE -> call.refuse("asked for a lease on a file", Errno.EINVAL);
      case NOTIFY ->
          (call.intArg(2) & NOTIFIED_EVENTS) == 0
              ? Call.PASS
              : call.refuse("asked for dnotify", Errno.EINVAL);
      case SET_PIPE_SIZE -> file instanceof Pipe.End end ? end.resize(call.intArg(2)) : Call.PASS;
      case GET_PIPE_SIZE -> file instanceof Pipe.End end ? end.capacity() : Call.PASS;
      default -> Call.PASS;
    };
  }

  private static long setFlags(Call call, @Nullable VirtualFile file, int flags) {
    if (file instanceof RealFile real) {
      real.flags = (real.flags & ~SETTABLE) | (flags & SETTABLE);
    } else if (file != null) {
      file.nonBlocking = (flags & NON_BLOCKING) != 0;
      noteSignalling(call, (flags & OpenFlags.SIGNALLING) != 0);
      notePackets(call, file instanceof Pipe.End ? flags : 0);
    }
    return (flags & OpenFlags.DIRECT) == 0
        ? Call.PASS
        : call.executeWith(2, flags & ~OpenFlags.DIRECT);
  }

  private static void noteSignalling(Call call, boolean on) {
    if (on) {
      call.noteGap("set O_ASYNC on a pipe or socket, which sends no SIGIO here");
    }
  }

  private static void notePackets(Call call, int flags) {
    if ((flags & OpenFlags.DIRECT) != 0) {
      call.noteGap("set O_DIRECT on a pipe, which keeps no packets apart here");
    }
  }

  private static long device(Call call) {
    VirtualFile file = call.process.descriptors.emulated(call.intArg(0));
    int request = call.intArg(1);
    if (file == null) {
      return controlFile(call, request);
    }
    if (file instanceof SocketFile socket && SocketRequests.covers(request)) {
      return SocketRequests.answer(call, socket);
    }
    switch (request) {
      case FIONBIO -> file.nonBlocking = call.struct(call.arg(2), Integer.BYTES).getInt() != 0;
      case FIOASYNC -> noteSignalling(call, call.struct(call.arg(2), Integer.BYTES).getInt() != 0);
      case FIONREAD -> {
        call.put(call.arg(2), Bytes.ofInts(file.available()));
        return 0;
      }
      default -> {}
    }
    return Call.PASS;
  }

  /** A file system's own requests would show the real one, or change a file without a write. */
  private static long controlFile(Call call, int request) {
    int kind = (request >> Byte.SIZE) & 0xff;
    if (kind == TERMINAL
        ? request != FIOQSIZE
        : kind != CLONING && !OF_FILE_SYSTEMS.contains(kind)) {
      return Call.PASS;
    }
    var _ = RealStat.of(call.thread.tid, call.intArg(0));
    if (request == FIGETBSZ) {
      call.put(call.arg(2), Bytes.ofInts(BLOCK_BYTES));
      return 0;
    }
    return call.refuse(
        "made the ioctl 0x%x on a file".formatted(request),
        kind == CLONING || request == FIEMAP ? Errno.EOPNOTSUPP : Errno.ENOTTY);
  }
}
