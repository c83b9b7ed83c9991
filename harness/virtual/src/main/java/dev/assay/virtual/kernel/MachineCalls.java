package dev.assay.virtual.kernel;

import dev.assay.virtual.linux.Bytes;
import java.nio.ByteBuffer;
import java.util.List;

/** What a process learns about its computer: one processor, fixed memory, and seeded randomness. */
final class MachineCalls {
  static final long MEMORY_BYTES = 4L << 30;
  private static final int MOST_RANDOM_BYTES = 1 << 16;
  private static final int NAME_BYTES = 65;

  private MachineCalls() {}

  static void addTo(CallTable table) {
    // The real priority depends on the command. The kernel's result for a niceness of 0 is 20.
    table.on("getpriority", _ -> 20);
    table.on("setpriority", _ -> 0);
    table.on("getrandom", MachineCalls::random);
    table.on("sched_getaffinity", call -> put(call, 2, Bytes.ofLongs(1), Long.BYTES));
    table.on("sched_setaffinity sched_setscheduler getgroups", _ -> 0);
    table.on("getcpu", call -> put(call, 0, new byte[4], put(call, 1, new byte[4], 0)));
    table.on("getrusage", call -> put(call, 1, new byte[144], 0));
    table.on("times", call -> put(call, 0, new byte[32], call.guest.clock.now(false) / 10_000_000));
    table.on("sysinfo", MachineCalls::information);
    table.on("uname", MachineCalls::names);
  }

  private static long put(Call call, int argument, byte[] bytes, long result) {
    call.putUnlessNull(call.arg(argument), bytes);
    return result;
  }

  private static long random(Call call) {
    byte[] bytes = call.guest.randomBytes(Math.clamp(call.arg(1), 0, MOST_RANDOM_BYTES));
    return put(call, 0, bytes, bytes.length);
  }

  private static long information(Call call) {
    ByteBuffer info = Bytes.buffer(112).putLong(call.guest.clock.now(false) / Call.SECOND);
    info.putLong(32, MEMORY_BYTES).putLong(40, MEMORY_BYTES / 4 * 3).putInt(104, 1);
    return put(call, 0, Bytes.of(info), 0);
  }

  private static long names(Call call) {
    List<String> names = List.of("Linux", call.guest.name, "5.10.0", "#1", "x86_64", "(none)");
    ByteBuffer all = Bytes.buffer(names.size() * NAME_BYTES);
    for (int i = 0; i < names.size(); i++) {
      all.put(i * NAME_BYTES, Bytes.ofText(names.get(i)));
    }
    return put(call, 0, Bytes.of(all), 0);
  }
}
