package dev.assay.cluster.process;

import com.sun.security.auth.module.UnixSystem;
import dev.assay.cluster.Capabilities;
import dev.assay.cluster.linux.Program;
import dev.assay.cluster.packet.PacketRules;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Private network, mount and PID namespaces for one run, inside a user namespace unless the harness
 * is root. A JVM cannot enter a user namespace, because it has threads, so a new process must be
 * started in the sandbox. When that process ends, the kernel kills all others in it.
 */
public final class Sandbox {
  private static final List<String> UNSHARE =
      List.of("unshare", "--net", "--mount", "--pid", "--fork", "--kill-child", "--mount-proc");

  /** As pid 1 the shell reaps orphans. The {@code exit} keeps it from exec'ing the command. */
  private static final List<String> INIT = List.of("sh", "-c", "\"$@\"; exit", "sh");

  private static final String ALTERNATIVES = "; use --cluster process or --cluster docker";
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
    List<String> words = new ArrayList<>(unshare);
    words.addAll(List.of(Program.path("ip"), "link", "add", "trial", "type", "bridge"));
    try {
      var _ = Program.run("", words);
      return new Sandbox(unshare, "");
    } catch (IOException refused) {
      String said =
          String.valueOf(refused.getMessage())
              .replaceFirst("(?s).*? failed: ", "")
              .replace('\n', ' ');
      return new Sandbox(
          unshare,
          "this machine forbids user namespaces with their own network ("
              + said
              + ")"
              + ALTERNATIVES);
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      return new Sandbox(unshare, "interrupted while checking for namespace support");
    }
  }

  /** Why no sandbox can be created, and what to use instead; empty if one can. */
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
      capabilities = ProcessCluster.capabilities().without(links.lacking());
    }
    return capabilities;
  }

  /** The command line that runs a program in a new sandbox and a new session. */
  public List<String> command(List<String> program) {
    return Stream.of(List.of("setsid"), unshare, INIT, program).flatMap(List::stream).toList();
  }

  static String hostName() throws IOException {
    return Files.readString(Path.of("/proc/sys/kernel/hostname")).strip();
  }
}
