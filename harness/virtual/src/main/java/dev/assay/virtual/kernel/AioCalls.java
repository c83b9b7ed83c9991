package dev.assay.virtual.kernel;

import dev.assay.cluster.disk.DirectDisk;
import dev.assay.core.fault.Activity;
import dev.assay.virtual.io.ByteQueue;
import dev.assay.virtual.io.Counter;
import dev.assay.virtual.linux.BorrowedFile;
import dev.assay.virtual.linux.Bytes;
import dev.assay.virtual.linux.ClockPage;
import dev.assay.virtual.linux.Errno;
import dev.assay.virtual.linux.RealStat;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntSupplier;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The kernel's asynchronous I/O. Requests complete in their order before their submission returns,
 * as Linux's do without {@code O_DIRECT}.
 */
final class AioCalls {
  private static final int READ = 0;
  private static final int WRITE = 1;
  private static final int SYNC = 2;
  private static final int SYNC_DATA = 3;
  private static final int POLL = 5;
  private static final int READ_VECTOR = 7;
  private static final int WRITE_VECTOR = 8;
  private static final int REQUEST_BYTES = 64;
  private static final int EVENT_BYTES = 32;
  private static final int NOTIFIES = 1;
  private static final int RWF_NOWAIT = 0x8;
  private static final int MOST_CONTEXTS = 256;

  /** The default of {@code /proc/sys/fs/aio-max-nr}. */
  private static final int MOST_EVENTS = 65_536;

  /** A submission takes no further request once it holds this much data. */
  private static final int MOST_BYTES = 64 << 20;

  private AioCalls() {}

  /** A {@code struct iocb} and its address. */
  private record Request(long address, ByteBuffer fields) {
    int operation() {
      return fields.getShort(16);
    }

    int descriptor() {
      return fields.getInt(20);
    }

    long offset() {
      return fields.getLong(40);
    }

    /** No request waits for the machine's cache, so {@code RWF_NOWAIT} changes nothing. */
    int openFlags(Call call) {
      return FileCalls.openFlags(call, fields.getInt(12) & ~RWF_NOWAIT);
    }

    Buffers buffers(Call call) {
      return operation() == READ || operation() == WRITE
          ? Buffers.of(call, fields.getLong(24), fields.getLong(32))
          : Buffers.vector(call, fields.getLong(24), fields.getLong(32));
    }

    @Nullable Counter counter(Call call) {
      if ((fields.getInt(56) & NOTIFIES) == 0) {
        return null;
      }
      int descriptor = fields.getInt(60);
      if (call.process.descriptors.get(descriptor) instanceof Counter counter) {
        return counter;
      }
      var _ = RealStat.of(call.thread.tid, descriptor);
      throw new Errno(Errno.EINVAL);
    }
  }

  /** An accepted request. Its work may block, and must not touch the process. */
  private static final class Task {
    final Request request;
    final @Nullable Counter counter;
    LongSupplier work = () -> 0;
    Runnable delivery = () -> {};
    Runnable release = () -> {};
    int bytes;
    long result;

    Task(Call call, Request request) {
      this.request = request;
      this.counter = request.counter(call);
    }
  }

  static void addTo(CallTable table) {
    table.on("io_setup", AioCalls::setUp);
    table.on("io_destroy", AioCalls::destroy);
    DiskWork.on(table, "io_submit", AioCalls::submit);
    table.on("io_getevents", call -> collect(call, 0));
    table.on(
        "io_pgetevents",
        call -> collect(call, call.arg(5) == 0 ? 0 : call.struct(call.arg(5), 8).getLong()));
    // Linux cannot cancel a request on a regular file either.
    table.on(
        "io_cancel",
        call -> {
          var _ = call.struct(call.arg(1), REQUEST_BYTES);
          return -Errno.EINVAL;
        });
  }

  /** A library may look for a ring at a context's address. It finds zeros, and asks the kernel. */
  private static long setUp(Call call) {
    boolean cleared = call.struct(call.arg(1), Long.BYTES).getLong() == 0;
    Errno.require(cleared && call.intArg(0) > 0, Errno.EINVAL);
    long context = ClockPage.ZEROS;
    while (call.process.aioEvents.containsKey(context)) {
      context += Long.BYTES;
    }
    if (context >= ClockPage.ZEROS + MOST_CONTEXTS * Long.BYTES || call.intArg(0) > MOST_EVENTS) {
      return call.refuse("exceeded a limit of asynchronous I/O", Errno.EAGAIN);
    }
    call.put(call.arg(1), Bytes.ofLongs(context));
    call.process.aioEvents.put(context, new ByteQueue());
    return 0;
  }

  private static long destroy(Call call) {
    Errno.require(call.process.aioEvents.remove(call.arg(0)) != null, Errno.EINVAL);
    call.process.threads.forEach(GuestThread::wake);
    return 0;
  }

  /** A waiting call keeps its context, even if the address is used again. */
  private static ByteQueue events(Call call) {
    ByteQueue events = call.process.aioEvents.get(call.arg(0));
    if (events == null || (!call.first && !events.equals(call.memo))) {
      throw new Errno(Errno.EINVAL);
    }
    call.memo = events;
    return events;
  }

  private static long submit(Call call) {
    ByteQueue events = events(call);
    Errno.require(call.arg(1) >= 0, Errno.EINVAL);
    if (call.arg(1) == 0) {
      return 0;
    }
    int room = MOST_EVENTS - events.size() / EVENT_BYTES;
    Errno.require(room > 0, Errno.EAGAIN);
    Request first = request(call, 0);
    if (first.operation() != READ && first.operation() != READ_VECTOR) {
      call.kernel.observation.called(
          call, Activity.Kind.SYNC, () -> GuestPaths.of(call, first.descriptor()));
      if (!FileCalls.hasWaited(call)) {
        return call.sleep();
      }
    }
    List<Task> tasks = accept(call, Math.min(call.arg(1), room));
    return DiskWork.start(call, () -> perform(call, tasks), _ -> complete(call, events, tasks));
  }

  private static Request request(Call call, int index) {
    long address = call.struct(call.arg(2) + (long) index * Long.BYTES, Long.BYTES).getLong();
    return new Request(address, call.struct(address, REQUEST_BYTES));
  }

  /** Takes the requests before the first bad one. If that is the first, it throws its error. */
  private static List<Task> accept(Call call, long most) {
    List<Task> tasks = new ArrayList<>();
    try {
      for (long bytes = 0; tasks.size() < most && bytes < MOST_BYTES; ) {
        Task task = new Task(call, request(call, tasks.size()));
        switch (task.request.operation()) {
          case READ, READ_VECTOR -> prepareRead(call, task);
          case WRITE, WRITE_VECTOR -> prepareWrite(call, task);
          case SYNC, SYNC_DATA -> prepareSync(call, task);
          case POLL -> throw CallTable.unsupported(call, " with IOCB_CMD_POLL");
          default -> throw new Errno(Errno.EINVAL);
        }
        tasks.add(task);
        bytes += task.bytes;
      }
    } catch (Errno refused) {
      Errno.require(!tasks.isEmpty(), refused.code);
    }
    return tasks;
  }

  /** The guest may close its descriptor while a disk holds an earlier request. */
  private static BorrowedFile borrow(Call call, Task task, boolean writes) {
    int descriptor = task.request.descriptor();
    if (call.process.descriptors.emulated(descriptor) != null) {
      throw CallTable.unsupported(call, " for a pipe or socket");
    }
    BorrowedFile real = new BorrowedFile(call.process.pid, descriptor);
    boolean allowed = writes ? OpenFlags.writes(real.flags()) : OpenFlags.reads(real.flags());
    if (!allowed || task.request.offset() < 0) {
      real.close();
      throw new Errno(allowed ? Errno.EINVAL : Errno.EBADF);
    }
    task.release = real::close;
    return real;
  }

  private static void prepareRead(Call call, Task task) {
    Buffers to = task.request.buffers(call);
    var _ = task.request.openFlags(call);
    BorrowedFile real = borrow(call, task, false);
    task.bytes = to.size();
    task.work =
        () -> {
          byte[] bytes = real.read(task.request.offset(), task.bytes);
          task.delivery = () -> task.result = to.scatter(0, bytes);
          return bytes.length;
        };
  }

  private static void prepareWrite(Call call, Task task) {
    Buffers from = task.request.buffers(call);
    int flags = task.request.openFlags(call);
    byte[] bytes = from.gather(0, from.size());
    BorrowedFile real = borrow(call, task, true);
    call.kernel.fingerprint.wrote(bytes);
    task.bytes = bytes.length;
    RealFile file = FileCalls.file(call, task.request.descriptor());
    DirectDisk.Handle handle = file == null ? null : file.handle;
    boolean appends = ((real.flags() | flags) & OpenFlags.APPEND) != 0;
    task.work =
        () -> {
          long offset = appends ? real.path().toFile().length() : task.request.offset();
          if (file != null && handle != null && bytes.length > 0) {
            return new FileCalls.Write(file, handle, bytes, flags).store(call, offset);
          }
          if (file != null && bytes.length > 0) {
            call.kernel.files.modified(call.guest, file);
          }
          return real.write(offset, bytes);
        };
    hold(call, task);
  }

  private static void prepareSync(Call call, Task task) {
    Request request = task.request;
    IntSupplier sync =
        FileCalls.syncOf(call, request.descriptor(), request.operation() == SYNC_DATA);
    if (sync != null) {
      task.work = sync::getAsInt;
      hold(call, task);
    }
  }

  /** Keeps the request's file open until the task is released. */
  private static void hold(Call call, Task task) {
    RealFile file = FileCalls.file(call, task.request.descriptor());
    if (file != null) {
      Runnable earlier = task.release;
      file.retain();
      task.release =
          () -> {
            earlier.run();
            file.release();
          };
    }
  }

  /** A process that has died meanwhile changes no further file. */
  private static long perform(Call call, List<Task> tasks) {
    for (Task task : tasks) {
      attempt(task, () -> task.result = call.process.ended ? 0 : task.work.getAsLong());
      task.release.run();
    }
    return 0;
  }

  private static void attempt(Task task, Runnable step) {
    try {
      step.run();
    } catch (Errno failed) {
      task.result = -failed.code;
    }
  }

  private static long complete(Call call, ByteQueue events, List<Task> tasks) {
    for (Task task : tasks) {
      attempt(task, task.delivery);
      events.add(
          Bytes.ofLongs(task.request.fields.getLong(0), task.request.address, task.result, 0));
      if (task.counter != null) {
        task.counter.add(1);
      }
    }
    call.process.threads.forEach(GuestThread::wake);
    return tasks.size();
  }

  private static long collect(Call call, long mask) {
    ByteQueue events = events(call);
    Errno.require(call.arg(1) >= 0 && call.arg(1) <= call.arg(2), Errno.EINVAL);
    call.pollTimeout(call.arg(1) == 0 ? 0 : call.nanosAt(call.arg(4), 1));
    if (events.size() / EVENT_BYTES < Math.max(1, call.arg(1)) && !call.expired()) {
      return call.blockMasked(mask);
    }
    byte[] bytes = events.peek((int) Math.min(call.arg(2), MOST_EVENTS) * EVENT_BYTES);
    call.put(call.arg(3), bytes);
    return events.take(bytes.length).length / EVENT_BYTES;
  }
}
