package dev.assay.cluster.process;

import dev.assay.cluster.Deadline;
import dev.assay.cluster.linux.KernelSocket;
import dev.assay.cluster.linux.Mounts;
import dev.assay.cluster.linux.Program;
import dev.assay.cluster.linux.Signal;
import dev.assay.cluster.linux.SocketDiag;
import dev.assay.core.proc.KernelText;
import dev.assay.core.proc.ProcessState;
import dev.assay.core.proc.ProcessTable;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/** Restores a {@link Sandbox} from inside, between two runs, and verifies the result. */
public final class SandboxReset {
  private static final Duration LIMIT = Duration.ofSeconds(2);

  /** Closed connections take a moment to disappear. */
  private static final Duration CLOSING = Duration.ofMillis(200);

  /** The allowed growth in threads and descriptors since the first run, for pools and jars. */
  private static final int MOST_GROWTH = 100;

  private final List<String> mounts = Mounts.table();
  private final List<String> devices = devices();
  private int mostHandles = Integer.MAX_VALUE;

  /** Records the state of the new sandbox. Throws {@link IllegalStateException} outside one. */
  public SandboxReset() throws IOException {
    if (!Sandbox.isAround()) {
      throw new IllegalStateException("not in a sandbox");
    }
  }

  /** Kills all processes but this one and pid 1, and returns whether they have exited. */
  public boolean killProcesses() throws IOException, InterruptedException {
    long own = ProcessHandle.current().pid();
    return Deadline.in(LIMIT)
        .poll(() -> {
          List<ProcessState> left =
              ProcessTable.all().stream()
                  .filter(it -> it.pid() != 1 && it.pid() != own && !it.dead())
                  .toList();
          for (ProcessState process : left) {
            var _ = Signal.KILL.to(process.pid());
          }
          return left.isEmpty();
        });
  }

  /** Removes the network and host names of a run. Returns what remains; empty if nothing does. */
  public String restore() throws IOException, InterruptedException {
    var _ = Mounts.detach(Path.of("/etc/hosts"));
    if (!Deadline.in(LIMIT).poll(this::removeDevices)) {
      return "network devices";
    }
    if (!killProcesses()) {
      return "processes";
    }
    List<String> added = new ArrayList<>(Mounts.table());
    mounts.forEach(added::remove);
    if (!added.isEmpty()) {
      return "the mounts " + added;
    }
    if (!Deadline.in(CLOSING).poll(() -> sockets().isEmpty())) {
      return "the sockets " + sockets();
    }
    for (String kind : List.of("shm", "sem", "msg")) {
      Path table = Path.of("/proc/sysvipc", kind);
      if (Files.exists(table) && KernelText.lines(table).size() > 1) {
        return "System V IPC objects";
      }
    }
    int handles = entries("/proc/self/task") + entries("/proc/self/fd");
    mostHandles = Math.min(mostHandles, handles + MOST_GROWTH);
    return handles > mostHandles ? "threads or file descriptors" : "";
  }

  /** Deletes them as a group, because the kernel pauses for each deletion. */
  private boolean removeDevices() throws IOException, InterruptedException {
    StringBuilder commands = new StringBuilder();
    devices().stream()
        .filter(name -> !devices.contains(name))
        .forEach(name -> commands.append("link set dev " + name + " group 1\n"));
    try {
      var _ =
          Program.run(
              commands + "link delete group 1\n",
              List.of(Program.path("ip"), "-force", "-batch", "-"));
    } catch (IOException _) {
      // A node's device has disappeared with its namespace.
    }
    return devices.containsAll(devices());
  }

  private static List<String> devices() throws IOException {
    return KernelText.lines(Path.of("/proc/self/net/dev")).stream()
        .filter(line -> line.contains(":"))
        .map(line -> line.substring(0, line.indexOf(':')).strip())
        .toList();
  }

  private static List<KernelSocket.Inet> sockets() throws IOException {
    return Stream.concat(SocketDiag.tcp().stream(), SocketDiag.udp().stream())
        .filter(socket -> socket.inode() != 0)
        .toList();
  }

  private static int entries(String folder) {
    return Objects.requireNonNull(new File(folder).list()).length;
  }
}
