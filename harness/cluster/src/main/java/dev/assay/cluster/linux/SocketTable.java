package dev.assay.cluster.linux;

import java.io.IOException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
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
  public record Pair(int localPort, int remotePort) {
    /** The other end. */
    Pair other() {
      return new Pair(/* localPort= */ remotePort, /* remotePort= */ localPort);
    }
  }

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
        .map(SocketTable::pair)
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
    Set<String> sockets =
        rows("self", LISTENING).stream()
            .filter(row -> port(row[LOCAL]) == port && HERE.contains(host(row[LOCAL])))
            .map(SocketTable::socket)
            .collect(Collectors.toSet());
    return sockets.isEmpty()
        ? List.of()
        : among.stream()
            .filter(process -> !Collections.disjoint(openFiles(process.pid()), sockets))
            .toList();
  }

  /** The ends of those connections whose two ends belong to the same one of some processes. */
  public static Set<Pair> withinOne(Collection<Long> pids) throws IOException {
    List<String[]> rows = rows("self", ESTABLISHED);
    Set<Pair> within = new HashSet<>();
    for (long pid : pids) {
      Set<String> files = openFiles(pid);
      Set<Pair> own =
          rows.stream()
              .filter(row -> files.contains(socket(row)))
              .map(SocketTable::pair)
              .collect(Collectors.toSet());
      own.stream().filter(end -> own.contains(end.other())).forEach(within::add);
    }
    return within;
  }

  private static Pair pair(String[] row) {
    return new Pair(port(row[LOCAL]), port(row[REMOTE]));
  }

  /** As the links among a process's open files name it. */
  private static String socket(String[] row) {
    return "socket:[" + row[INODE] + "]";
  }

  private static Set<String> openFiles(long pid) {
    Set<String> names = new HashSet<>();
    Path folder = Path.of("/proc", Long.toString(pid), "fd");
    try (DirectoryStream<Path> files = Files.newDirectoryStream(folder)) {
      for (Path file : files) {
        try {
          names.add(Files.readSymbolicLink(file).toString());
        } catch (IOException _) {
          // It was closed meanwhile.
        }
      }
    } catch (IOException | DirectoryIteratorException _) {
      // It ended, or belongs to another user.
    }
    return names;
  }
}
