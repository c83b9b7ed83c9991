package dev.assay.cluster.process;

import com.sun.security.auth.module.UnixSystem;
import dev.assay.cluster.Capabilities;
import dev.assay.cluster.linux.Program;
import dev.assay.cluster.packet.PacketRules;
import dev.assay.core.proc.ProcessTable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Private network, mount, IPC and PID namespaces for one run at a time, inside a user namespace
 * unless the harness is root. A JVM cannot enter a user namespace, because it has threads, so a new
 * process must be started in the sandbox. When that process ends, the kernel kills all others in
 * it.
 */
public final class Sandbox {
  private static final List<String> UNSHARE =
      List.of(
          "unshare",
          "--net",
          "--mount",
          "--ipc",
          "--pid",
          "--fork",
          "--kill-child",
          "--mount-proc");

  /** As pid 1 the shell reaps orphans. The {@code exit} keeps it from exec'ing the command. */
  private static final List<String> INIT = List.of("sh", "-c", "\"$@\"; exit", "sh");

  /** The kernel settings that forbid user namespaces: name, forbidding value, permitting value. */
  private static final List<List<String>> SWITCHES =
      List.of(
          List.of("kernel.apparmor_restrict_unprivileged_userns", "1", "0"),
          List.of("kernel.unprivileged_userns_clone", "0", "1"),
          List.of("user.max_user_namespaces", "0", "15000"));

  private static @Nullable Sandbox probed;

  private final List<String> unshare;
  private final String lack;
  private @Nullable Capabilities capabilities;

  /** The ids of the user who runs the harness, outside the sandbox. */
  public record Owner(long uid, long gid) {
    public static Owner current() {
      UnixSystem user = new UnixSystem();
      return new Owner(user.getUid(), user.getGid());
    }

    /** The prefix that gives a command in the sandbox these ids again. */
    List<String> restoring() {
      return uid == 0 ? List.of() : List.of("unshare", "--map-user=" + uid, "--map-group=" + gid);
    }
  }

  private Sandbox(List<String> unshare, String lack) {
    this.unshare = unshare;
    this.lack = lack;
  }

  /** Probes, once, how this machine can create a sandbox. */
  public static synchronized Sandbox here() {
    if (probed == null) {
      probed = probe();
    }
    return probed;
  }

  private static Sandbox probe() {
    for (String needed :
        List.of(
            "unshare:util-linux",
            "nsenter:util-linux",
            "ip:iproute2",
            "hostname:hostname",
            "mount:mount")) {
      String[] pair = needed.split(":", 2);
      if (!Program.isThere(pair[0])) {
        return new Sandbox(
            UNSHARE,
            "--cluster namespace needs the program %s: install the package %s"
                .formatted(pair[0], pair[1]));
      }
    }
    // Root in a container may be denied namespaces and still get a user namespace.
    Sandbox direct = Owner.current().uid() == 0 ? tried(UNSHARE) : null;
    return direct != null && direct.lack.isEmpty()
        ? direct
        : tried(Stream.concat(UNSHARE.stream(), Stream.of("--map-root-user")).toList());
  }

  private static Sandbox tried(List<String> unshare) {
    String problem =
        "this machine forbids user namespaces with their own network (%s): " + remedy(Path.of("/"));
    try {
      run(unshare, List.of(Program.path("ip"), "link", "add", "trial", "type", "bridge"));
      List<String> asOwner = new ArrayList<>(Owner.current().restoring());
      if (!asOwner.isEmpty()) {
        problem =
            "nodes in namespaces cannot run under your user id (%s): install util-linux 2.36 or"
                + " later, or run Assay as root";
        asOwner.add("true");
        run(unshare, asOwner);
      }
      return new Sandbox(unshare, "");
    } catch (IOException refused) {
      String output =
          String.valueOf(refused.getMessage())
              .replaceFirst("(?s).*? failed: ", "")
              .replace('\n', ' ');
      return new Sandbox(unshare, problem.formatted(output));
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      return new Sandbox(unshare, "interrupted while checking for namespace support");
    }
  }

  private static void run(List<String> unshare, List<String> program)
      throws IOException, InterruptedException {
    var _ = Program.run("", Stream.concat(unshare.stream(), program.stream()).toList());
  }

  /** How to permit namespaces on the machine whose file system starts at {@code root}. */
  public static String remedy(Path root) {
    if (Stream.of(".dockerenv", "run/.containerenv", "run/secrets/kubernetes.io")
        .anyMatch(marker -> Files.exists(root.resolve(marker)))) {
      return "start this container with --privileged, and run Assay as root in it"
          + " (docs/guides/ci.md)";
    }
    for (List<String> setting : SWITCHES) {
      Path file = root.resolve("proc/sys").resolve(setting.getFirst().replace('.', '/'));
      try {
        if (Files.readAllLines(file).contains(setting.get(1))) {
          return "permit them with `sudo sysctl -w %s=%s`, or run Assay as root"
              .formatted(setting.getFirst(), setting.getLast());
        }
      } catch (IOException _) {
        // This kernel has no such setting.
      }
    }
    return "run Assay as root; a container also needs --privileged (docs/guides/ci.md)";
  }

  /** Why no sandbox can be created, and what to do; empty if one can. */
  public String lack() {
    return lack;
  }

  /** The faults that work in the sandbox. */
  public synchronized Capabilities capabilities() {
    if (capabilities == null) {
      String filter =
          Program.isThere("iptables-restore")
              ? ""
              : "it needs the program iptables-restore (package iptables)";
      Capabilities links = PacketRules.capabilities(unshare, lack.isEmpty() ? filter : lack);
      capabilities = ProcessCluster.capabilities(links);
    }
    return capabilities;
  }

  /** The command line that runs a program in a new sandbox and a new session. */
  public List<String> command(List<String> program) {
    return Stream.of(List.of("setsid"), unshare, INIT, program).flatMap(List::stream).toList();
  }

  /** Whether this process is the program of a sandbox. */
  static boolean isAround() {
    return ProcessHandle.current().parent().filter(parent -> parent.pid() == 1).isPresent()
        && Collections.indexOfSubList(ProcessTable.command(1), INIT) == 0;
  }

  static String hostName() throws IOException {
    return Files.readString(Path.of("/proc/sys/kernel/hostname")).strip();
  }
}
