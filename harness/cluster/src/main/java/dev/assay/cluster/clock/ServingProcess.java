package dev.assay.cluster.clock;

import dev.assay.cluster.fault.FaultyNode.Life;
import dev.assay.cluster.linux.GoProgram;
import dev.assay.cluster.linux.KernelSocket;
import dev.assay.cluster.linux.OpenSocket;
import dev.assay.cluster.linux.SocketTable;
import dev.assay.core.proc.ProcessState;
import dev.assay.core.proc.ProcessTable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A process that serves for a node: it listens on a port, or is a worker that such a process has
 * forked. A wrapper script and the tools that it runs are none.
 */
record ServingProcess(long pid, Path executable) {
  /** Bounds the work for a server with a process per connection. */
  private static final int MOST = 256;

  private static Map<Long, List<Long>> children() {
    return ProcessTable.all().stream()
        .collect(
            Collectors.groupingBy(
                ProcessState::parent, Collectors.mapping(ProcessState::pid, Collectors.toList())));
  }

  /** Every process of a node, whether it serves or not. */
  static List<ServingProcess> all(Life life) {
    List<Long> own = life.processes().stream().map(ProcessState::pid).toList();
    return family(own, children()).stream().flatMap(pid -> find(pid).stream()).toList();
  }

  static List<ServingProcess> of(Life life) {
    Map<Long, List<Long>> children = children();
    List<Long> own = life.processes().stream().map(ProcessState::pid).toList();
    Set<Long> ports = own.isEmpty() ? Set.of() : ports(life.pid());
    return family(own, children).stream()
        .filter(pid -> OpenSocket.of(pid).stream().anyMatch(it -> ports.contains(it.inode())))
        .flatMap(pid -> find(pid).stream())
        .flatMap(listener -> listener.withWorkers(children))
        .distinct()
        .limit(MOST)
        .toList();
  }

  private Stream<ServingProcess> withWorkers(Map<Long, List<Long>> children) {
    return family(List.of(pid), children).stream()
        .flatMap(each -> find(each).stream())
        .filter(each -> each.executable.equals(executable));
  }

  /** These processes, and then their descendants. */
  private static List<Long> family(List<Long> roots, Map<Long, List<Long>> children) {
    List<Long> family = new ArrayList<>(roots);
    Set<Long> seen = new TreeSet<>(roots);
    for (int i = 0; i < family.size(); i++) {
      children.getOrDefault(family.get(i), List.of()).stream()
          .filter(seen::add)
          .forEach(family::add);
    }
    return family;
  }

  /** The inodes of the listening TCP sockets. A UDP socket may be a mere name lookup. */
  private static Set<Long> ports(long pid) {
    try {
      return SocketTable.servers(pid).stream()
          .filter(KernelSocket.Inet::tcp)
          .map(KernelSocket::inode)
          .collect(Collectors.toSet());
    } catch (IOException _) {
      return Set.of();
    }
  }

  private static Optional<ServingProcess> find(long pid) {
    try {
      return Optional.of(
          new ServingProcess(pid, Files.readSymbolicLink(Path.of("/proc", "" + pid, "exe"))));
    } catch (IOException _) {
      return Optional.empty();
    }
  }

  /** One of its files in {@code /proc}. */
  Path file(String name) {
    return Path.of("/proc", Long.toString(pid), name);
  }

  String name() {
    return String.valueOf(executable.getFileName());
  }

  String label() {
    return "%s (pid %d)".formatted(name(), pid);
  }

  boolean isGo() throws IOException {
    return GoProgram.isAt(file("exe"));
  }
}
