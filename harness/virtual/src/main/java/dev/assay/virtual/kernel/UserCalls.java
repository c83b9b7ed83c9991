package dev.assay.virtual.kernel;

import dev.assay.virtual.linux.Bytes;
import java.util.function.IntConsumer;

/**
 * The user of a process in an image. Really, all processes have one user and no privileges. An
 * entry point may still begin as root, give its folders to the server's user, and become that user.
 * Every file appears to belong to the process that looks at it.
 */
final class UserCalls {
  static final String NAMES =
      "getuid geteuid getgid getegid getresuid getresgid setuid setgid setreuid setregid setresuid"
          + " setresgid setgroups";

  private UserCalls() {}

  static void addTo(CallTable table) {
    table.on("getuid geteuid", call -> call.process.user);
    table.on("getgid getegid", call -> call.process.group);
    table.on("getresuid", call -> report(call, call.process.user));
    table.on("getresgid", call -> report(call, call.process.group));
    table.on("setuid", call -> become(call.intArg(0), id -> call.process.user = id));
    table.on("setgid", call -> become(call.intArg(0), id -> call.process.group = id));
    table.on("setreuid setresuid", call -> become(call.intArg(1), id -> call.process.user = id));
    table.on("setregid setresgid", call -> become(call.intArg(1), id -> call.process.group = id));
    table.on("setgroups", _ -> 0);
  }

  private static long report(Call call, int id) {
    for (int at = 0; at < 3; at++) {
      call.put(call.arg(at), Bytes.ofInts(id));
    }
    return 0;
  }

  /** Only the effective id is kept, and -1 leaves it as it is. */
  private static long become(int id, IntConsumer change) {
    if (id != -1) {
      change.accept(id);
    }
    return 0;
  }
}
