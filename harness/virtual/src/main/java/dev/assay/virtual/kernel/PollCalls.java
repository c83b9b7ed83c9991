package dev.assay.virtual.kernel;

import dev.assay.virtual.io.Epoll;
import dev.assay.virtual.io.VirtualFile;
import dev.assay.virtual.linux.Bytes;
import dev.assay.virtual.linux.Errno;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;

/** {@code epoll}, {@code poll} and {@code select}. A real file is always ready. */
final class PollCalls {
  private static final int INVALID = 0x20;
  private static final int MOST_FILES = 4_096;
  private static final int ALWAYS = VirtualFile.ERROR | VirtualFile.HANG_UP | INVALID;

  /** POLLRDNORM and POLLWRNORM, which mean the same as POLLIN and POLLOUT. */
  private static final int NORMAL_SHIFT = 6;

  /** The events that make a descriptor ready in each of the sets of {@code select}. */
  private static final int[] SELECTED = {
    VirtualFile.IN | VirtualFile.HANG_UP | VirtualFile.ERROR, VirtualFile.OUT | VirtualFile.ERROR, 0
  };

  /** The operations of {@code epoll_ctl}. */
  private static final int ADD = 1;

  private static final int REMOVE = 2;
  private static final int MODIFY = 3;

  private PollCalls() {}

  static void addTo(CallTable table) {
    table.on("epoll_ctl", PollCalls::change);
    table.on("epoll_wait", call -> awaitEvents(call, 0));
    table.on("epoll_pwait", call -> awaitEvents(call, call.arg(4)));
    table.on("poll", call -> poll(call, millis(call.intArg(2)), 0));
    table.on("ppoll", call -> poll(call, call.nanosAt(call.arg(2), 1), call.arg(3)));
    table.on("select", call -> select(call, 1_000, 0));
    table.on(
        "pselect6",
        call -> select(call, 1, call.arg(5) == 0 ? 0 : call.struct(call.arg(5), 8).getLong()));
  }

  private static long millis(int timeout) {
    return timeout < 0 ? Call.FOREVER : timeout * 1_000_000L;
  }

  private static Epoll epoll(Call call) {
    if (TransferCalls.file(call) instanceof Epoll epoll) {
      return epoll;
    }
    throw new Errno(exists(call, call.intArg(0)) ? Errno.EINVAL : Errno.EBADF);
  }

  static boolean exists(Call call, int descriptor) {
    return Files.isSymbolicLink(Path.of("/proc/" + call.process.pid + "/fd/" + descriptor));
  }

  private static long change(Call call) {
    Epoll epoll = epoll(call);
    int descriptor = call.intArg(2);
    VirtualFile file = call.process.descriptors.emulated(descriptor);
    if (file == null) {
      return exists(call, descriptor) ? -Errno.EPERM : -Errno.EBADF;
    }
    Errno.require(call.intArg(1) >= ADD && call.intArg(1) <= MODIFY, Errno.EINVAL);
    if (call.intArg(1) == REMOVE) {
      epoll.remove(descriptor, file);
      return 0;
    }
    ByteBuffer event = call.struct(call.arg(3), Epoll.EVENT_BYTES);
    if (call.intArg(1) == ADD) {
      epoll.add(descriptor, file, event.getInt(), event.getLong());
    } else {
      epoll.modify(descriptor, file, event.getInt(), event.getLong());
    }
    return 0;
  }

  private static long awaitEvents(Call call, long mask) {
    Epoll epoll = epoll(call);
    Errno.require(call.intArg(2) > 0, Errno.EINVAL);
    byte[] events = epoll.collect(call.intArg(2));
    if (events.length > 0) {
      call.put(call.arg(1), events);
      return events.length / Epoll.EVENT_BYTES;
    }
    call.watch(epoll, VirtualFile.IN);
    return idle(call, millis(call.intArg(3)), mask);
  }

  /** Nothing is ready. */
  private static long idle(Call call, long timeout, long mask) {
    if (timeout != 0) {
      call.thread.idlePolls = 0;
    }
    call.pollTimeout(timeout);
    return call.expired() ? 0 : call.blockMasked(mask);
  }

  /** Also watches the file. */
  private static int readiness(Call call, int descriptor, int wanted) {
    VirtualFile file = call.process.descriptors.emulated(descriptor);
    if (file == null) {
      return exists(call, descriptor) ? VirtualFile.IN | VirtualFile.OUT : INVALID;
    }
    call.watch(file, wanted);
    return file.readiness();
  }

  private static long poll(Call call, long timeout, long mask) {
    Errno.require(call.intArg(1) >= 0 && call.intArg(1) <= MOST_FILES, Errno.EINVAL);
    ByteBuffer entries = call.struct(call.arg(0), 8 * call.intArg(1));
    int count = 0;
    for (int at = 0; at < entries.capacity(); at += 8) {
      int descriptor = entries.getInt(at);
      int wanted = entries.getChar(at + 4);
      int now = descriptor < 0 ? 0 : readiness(call, descriptor, wanted | wanted >> NORMAL_SHIFT);
      int ready = VirtualFile.withNormal(now) & (wanted | ALWAYS);
      entries.putShort(at + 6, (short) ready);
      count += ready == 0 ? 0 : 1;
    }
    long result = count > 0 ? count : idle(call, timeout, mask);
    if (result != Call.BLOCKED) {
      call.put(call.arg(0), Bytes.of(entries));
    }
    return result;
  }

  private static long select(Call call, long unit, long mask) {
    int limit = call.intArg(0);
    Errno.require(limit >= 0, Errno.EINVAL);
    int bytes = Math.ceilDiv(Math.min(limit, MOST_FILES), Long.SIZE) * Long.BYTES;
    List<BitSet> ready = new ArrayList<>();
    for (int kind = 0; kind < SELECTED.length; kind++) {
      long address = call.arg(kind + 1);
      BitSet set = BitSet.valueOf(call.bytes(address, address == 0 ? 0 : bytes)).get(0, limit);
      for (int descriptor : set.stream().toArray()) {
        int now = readiness(call, descriptor, SELECTED[kind]);
        Errno.require(now != INVALID, Errno.EBADF);
        set.set(descriptor, (now & SELECTED[kind]) != 0);
      }
      ready.add(set);
    }
    int count = ready.stream().mapToInt(BitSet::cardinality).sum();
    long result = count > 0 ? count : idle(call, call.looseNanosAt(call.arg(4), unit), mask);
    for (int kind = 0; kind < SELECTED.length && result >= 0; kind++) {
      call.putUnlessNull(call.arg(kind + 1), Arrays.copyOf(ready.get(kind).toByteArray(), bytes));
    }
    if (result != Call.BLOCKED && call.left() < Call.FOREVER) {
      call.putUnlessNull(call.arg(4), Call.timespec(call.left(), unit));
    }
    return result;
  }
}
