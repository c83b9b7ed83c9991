package dev.assay.virtual.kernel;

import dev.assay.virtual.linux.Namespaces;
import dev.assay.virtual.linux.ProcStatus;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The files of {@code /proc} that describe a process or a thread. They have its real ids and
 * signals, its virtual times, and fixed sizes.
 */
final class ProcessFiles {
  private static final long PAGE = 4_096;
  private static final long VIRTUAL_BYTES = 8 * MachineCalls.RESIDENT_BYTES;
  private static final List<String> GENERATED =
      List.of("stat", "statm", "status", "io", "cgroup", "mountinfo", "oom_score");

  private final ProcStatus status;

  /** Null for a process that does not run: pid 1, a zombie, or the copy of a client program. */
  private final @Nullable GuestThread thread;

  private ProcessFiles(Guest guest, ProcStatus status, int id) {
    this.status = status;
    this.thread = guest.threads.stream().filter(it -> it.innerTid == id).findFirst().orElse(null);
  }

  /** Null if the file is not generated, or there is no such process. */
  static @Nullable String read(Guest guest, String pid, @Nullable String tid, String name) {
    if (!GENERATED.contains(name)) {
      return null;
    }
    String folder = "/proc/" + pid + (tid == null ? "" : "/task/" + tid);
    ProcessFiles files;
    try {
      byte[] real = Files.readAllBytes(guest.nursery.path(folder + "/status"));
      ProcStatus status = new ProcStatus("\n" + new String(real, StandardCharsets.ISO_8859_1));
      files = new ProcessFiles(guest, status, Integer.parseInt(tid == null ? pid : tid));
    } catch (IOException _) {
      return null;
    }
    long resident = MachineCalls.RESIDENT_BYTES / PAGE;
    return switch (name) {
      case "stat" -> files.stat(tid != null);
      case "status" -> files.status();
      case "statm" -> "%s %s 0 1 0 %<s 0\n".formatted(VIRTUAL_BYTES / PAGE, resident);
      case "io" ->
          """
          rchar: 0
          wchar: 0
          syscr: 0
          syscw: 0
          read_bytes: 0
          write_bytes: 0
          cancelled_write_bytes: 0
          """;
      case "cgroup" -> "0::/\n";
      case "mountinfo" -> MachineFiles.MOUNT_INFO;
      default -> "0\n";
    };
  }

  private String state() {
    if (status.field("State").startsWith("Z")) {
      return "Z (zombie)";
    }
    return thread != null && !thread.waiting ? "R (running)" : "S (sleeping)";
  }

  /** The 52 fields of proc(5), by their numbers there. */
  private String stat(boolean ofThread) {
    Object[] fields = new Object[53];
    Arrays.fill(fields, 0);
    fields[1] = status.field("Pid");
    fields[2] = "(" + status.field("Name") + ")";
    fields[3] = state().substring(0, 1);
    fields[4] = status.field("PPid");
    fields[5] = status.innermost("NSpgid");
    fields[6] = status.innermost("NSsid");
    fields[8] = -1;
    fields[18] = 20;
    fields[20] = status.field("Threads");
    fields[23] = VIRTUAL_BYTES;
    fields[24] = MachineCalls.RESIDENT_BYTES / PAGE;
    fields[25] = Long.toUnsignedString(-1);
    fields[38] = 17;
    if (thread != null) {
      fields[14] =
          (ofThread ? thread.busyNanos : thread.process.busyNanos) / MachineCalls.TICK_NANOS;
      fields[16] = thread.process.childrenNanos / MachineCalls.TICK_NANOS;
      fields[18] = 20 + thread.niceness;
      fields[19] = thread.niceness;
      fields[22] = thread.startedNanos / MachineCalls.TICK_NANOS;
    }
    return String.join(" ", Arrays.stream(fields).skip(1).map(String::valueOf).toList()) + "\n";
  }

  private String status() {
    StringBuilder text = new StringBuilder();
    copy(text, "Name Umask");
    text.append("State:\t").append(state()).append('\n');
    copy(text, "Tgid Ngid Pid PPid");
    text.append(
        "TracerPid:\t0\nUid:%s\nGid:%<s\nFDSize:\t256\nGroups:\t\n"
            .formatted(("\t" + Namespaces.USER).repeat(4)));
    copy(text, "NStgid NSpid NSpgid NSsid");
    for (String name : List.of("VmPeak", "VmSize")) {
      MachineFiles.line(text, name, VIRTUAL_BYTES);
    }
    for (String name : List.of("VmHWM", "VmRSS", "RssAnon", "VmData")) {
      MachineFiles.line(text, name, MachineCalls.RESIDENT_BYTES);
    }
    for (String name :
        List.of("VmLck", "RssFile", "RssShmem", "VmStk", "VmExe", "VmLib", "VmSwap")) {
      MachineFiles.line(text, name, 0);
    }
    copy(text, "Threads SigPnd ShdPnd SigBlk SigIgn SigCgt CapInh CapPrm CapEff");
    return text
        + "Cpus_allowed:\t1\nCpus_allowed_list:\t0\nMems_allowed:\t1\nMems_allowed_list:\t0\n"
        + "voluntary_ctxt_switches:\t0\nnonvoluntary_ctxt_switches:\t0\n";
  }

  private void copy(StringBuilder text, String names) {
    for (String name : names.split(" ", -1)) {
      text.append(name).append(":\t").append(status.field(name)).append('\n');
    }
  }
}
