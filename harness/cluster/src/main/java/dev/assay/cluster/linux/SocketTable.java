package dev.assay.cluster.linux;

import java.io.IOException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** The kernel's table of TCP sockets. */
public final class SocketTable {
  private static final List<String> FILES = List.of("net/tcp", "net/tcp6");
  private static final String ESTABLISHED = "01";
  private static final String LISTENING = "0A";
  private static final int LOCAL = 1;
  private static final int REMOTE = 2;
  private static final int STATE = 3;
  private static final int INODE = 9;

  /** The loopback address and the wildcard, of IPv4 and of IPv6, as the table has them. */
  private static final Set<String> HERE =
      Set.of(
          "0100007F",
          "00000000",
          "0000000000000000FFFF00000100007F",
          "00000000000000000000000001000000",
          "0".repeat(32));

  private SocketTable() {}

  /** One end of a connection: its own port and that of the other end. */
  public record Pair(int localPort, int remotePort) {}

  /** All ends of established connections, on any address. */
  public static Set<Pair> established() throws IOException {
    return pairs("self", _ -> true);
  }

  /** Those whose own address does not begin with these three numbers. */
  public static Set<Pair> establishedOutside(String network) throws IOException {
    String suffix = hexadecimal(network);
    return pairs("self", row -> !host(row[LOCAL]).endsWith(suffix));
  }

  /** Those in the network namespace of a process, to an IPv4 address; none once it has ended. */
  public static Set<Pair> established(long pid, String remote) throws IOException {
    String suffix = hexadecimal(remote);
    return pairs(Long.toString(pid), row -> host(row[REMOTE]).endsWith(suffix));
  }

  private static Set<Pair> pairs(String process, Predicate<String[]> wanted) throws IOException {
    return rows(process, ESTABLISHED).stream()
        .filter(wanted)
        .map(row -> new Pair(port(row[LOCAL]), port(row[REMOTE])))
        .collect(Collectors.toSet());
  }

  private static List<String[]> rows(String process, String state) throws IOException {
    List<String[]> rows = new ArrayList<>();
    for (String name : FILES) {
      Path file = Path.of("/proc", process).resolve(name);
      if (Files.exists(file)) {
        KernelText.lines(file).stream()
            .map(line -> line.strip().split(" +", INODE + 2))
            .filter(row -> row.length > INODE && row[STATE].equals(state))
            .forEach(rows::add);
      }
    }
    return rows;
  }

  /** As the table has it: the last byte first; an IPv6 address that stands for it ends so too. */
  static String hexadecimal(String address) {
    StringBuilder text = new StringBuilder();
    for (String part : address.split("\\.", -1)) {
      text.insert(0, "%02X".formatted(Integer.parseInt(part)));
    }
    return text.toString();
  }

  private static String host(String address) {
    return address.substring(0, address.lastIndexOf(':'));
  }

  private static int port(String address) {
    return Integer.parseInt(address.substring(address.lastIndexOf(':') + 1), 16);
  }

  /** Those of some processes that listen on a port of 127.0.0.1, as far as this user may see. */
  public static List<ProcessState> listeners(int port, Collection<ProcessState> among)
      throws IOException {
    // The sockets, as the links in /proc/<pid>/fd name them.
    Set<String> sockets =
        rows("self", LISTENING).stream()
            .filter(row -> port(row[LOCAL]) == port && HERE.contains(host(row[LOCAL])))
            .map(row -> "socket:[" + row[INODE] + "]")
            .collect(Collectors.toSet());
    return sockets.isEmpty()
        ? List.of()
        : among.stream().filter(process -> holds(process.pid(), sockets)).toList();
  }

  private static boolean holds(long pid, Set<String> sockets) {
    Path folder = Path.of("/proc", Long.toString(pid), "fd");
    try (DirectoryStream<Path> files = Files.newDirectoryStream(folder)) {
      for (Path file : files) {
        if (Files.isSymbolicLink(file)
            && sockets.contains(Files.readSymbolicLink(file).toString())) {
          return true;
        }
      }
    } catch (IOException | DirectoryIteratorException _) {
      // It ended, or closed a file meanwhile, or belongs to another user.
    }
    return false;
  }
}
