package dev.assay.cluster.linux;

import dev.assay.cluster.Deadline;
import dev.assay.core.proc.KernelText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A cgroup of version 2, by which a packet rule recognises sockets: each socket belongs to the
 * cgroup of the process that created it.
 *
 * @param root the mount point of the hierarchy
 */
public record SocketGroup(Path root, Path folder) {
  private static final Path MOUNTS = Path.of("/sys/fs/cgroup");
  private static final Duration REMOVAL_LIMIT = Duration.ofSeconds(2);

  /** The group of a cgroup with limits; empty for version 1, which has hierarchies of its own. */
  public static Optional<SocketGroup> of(Cgroup limits) {
    return limits.unified() ? Optional.of(new SocketGroup(MOUNTS, limits.cpu())) : Optional.empty();
  }

  /** A process's group; empty if it has exited or version 2 is not mounted. */
  public static Optional<SocketGroup> of(long pid) {
    Optional<Path> root =
        Stream.of(MOUNTS, MOUNTS.resolve("unified"))
            .filter(each -> Files.exists(each.resolve("cgroup.controllers")))
            .findFirst();
    try {
      return KernelText.lines(Path.of("/proc/" + pid + "/cgroup")).stream()
          .filter(line -> line.startsWith("0::/") && !line.startsWith("0::/.."))
          .findFirst()
          .flatMap(line -> root.map(at -> new SocketGroup(at, at.resolve(line.substring(4)))));
    } catch (IOException _) {
      return Optional.empty();
    }
  }

  /**
   * The group for this process to {@link #join}. It is below the present one, so the limits of the
   * login session still apply, and is named after the network namespace.
   */
  public static SocketGroup forThisProcess() throws IOException {
    SocketGroup present =
        of(ProcessHandle.current().pid())
            .orElseThrow(() -> new IOException("cgroup v2 is not mounted"));
    Object network = Files.getAttribute(Path.of("/proc/self/ns/net"), "unix:ino");
    return new SocketGroup(present.root, present.folder.resolve("assay-net-" + network));
  }

  /** Creates it, and moves this process into it. Processes started later inherit it. */
  public void join() throws IOException {
    enter(Files.createDirectories(folder));
  }

  /** Moves this process to the parent, and removes the group once it is empty. */
  public void remove() throws IOException, InterruptedException {
    if (Files.exists(folder)) {
      enter(folder.resolveSibling(""));
      if (!Deadline.in(REMOVAL_LIMIT).poll(folder.toFile()::delete)) {
        throw new IOException("cannot remove the cgroup " + folder);
      }
    }
  }

  private static void enter(Path group) throws IOException {
    Files.writeString(group.resolve("cgroup.procs"), "" + ProcessHandle.current().pid());
  }

  public boolean contains(SocketGroup other) {
    return other.folder.startsWith(folder);
  }

  /** The nftables expression that matches the packets of its sockets. */
  public String match() {
    return "socket cgroupv2 level %d \"%s\""
        .formatted(root.relativize(folder).getNameCount(), MOUNTS.relativize(folder));
  }
}
