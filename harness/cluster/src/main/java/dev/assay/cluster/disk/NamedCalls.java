package dev.assay.cluster.disk;

import dev.assay.cluster.Deadline;
import java.nio.file.FileSystems;
import java.nio.file.Path;
import java.nio.file.PathMatcher;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The faults of a disk that wait for one call on a named file, such as {@code rename:epoch.tmp} or
 * {@code write:log.*}. Each meets the first such call, and fails it or holds it. Thread-safe.
 */
final class NamedCalls {
  static final String CREATE = "create";
  static final String WRITE = "write";
  static final String SYNC = "sync";
  static final String RENAME = "rename";
  static final String TRUNCATE = "truncate";

  static final String DELETE = "delete";

  private static final List<String> CALLS = List.of(CREATE, WRITE, SYNC, RENAME, TRUNCATE, DELETE);

  /** A call does not hang for longer, whatever becomes of its fault. */
  private static final Duration MOST_HELD = Duration.ofSeconds(30);

  private final Map<Integer, Awaited> awaited = new TreeMap<>();
  private final Set<Integer> holding = new TreeSet<>();
  private long kills;
  private boolean ignored;

  private @Nullable CallLog log;

  private record Pattern(String call, PathMatcher file) {
    static Pattern of(String text) {
      String[] parts = text.split(":", 2);
      if (parts.length != 2 || !CALLS.contains(parts[0]) || parts[1].isEmpty()) {
        throw new IllegalArgumentException(
            "%s is not CALL:FILE, with one of %s".formatted(text, CALLS));
      }
      return new Pattern(parts[0], FileSystems.getDefault().getPathMatcher("glob:" + parts[1]));
    }
  }

  /** The last of the calls is hit, once the others have passed in this order. */
  private record Awaited(Deque<Pattern> calls, boolean holds) {}

  /**
   * Lets a fault wait for a call.
   *
   * @param calls each a call, a colon, and a glob for the last part of the file's name
   * @param holds whether the last call hangs until the fault ends; else it fails
   * @throws IllegalArgumentException for an unknown call
   */
  synchronized void await(int fault, List<String> calls, boolean holds) {
    awaited.put(
        fault, new Awaited(new ArrayDeque<>(calls.stream().map(Pattern::of).toList()), holds));
  }

  synchronized void logTo(CallLog calls) {
    log = calls;
  }

  /** While the harness writes the node's configuration, calls are not the node's. */
  synchronized void ignore(boolean calls) {
    ignored = calls;
  }

  synchronized boolean holds() {
    return !holding.isEmpty();
  }

  /** Whether a fault still waits for its call. */
  synchronized boolean pends(int fault) {
    return awaited.containsKey(fault);
  }

  synchronized boolean none() {
    return awaited.isEmpty() && holding.isEmpty();
  }

  /** A call that the fault holds goes on. */
  synchronized void end(int fault) {
    awaited.remove(fault);
    holding.remove(fault);
    notifyAll();
  }

  /** The node was killed, and cannot end before its held calls do: they are never carried out. */
  synchronized void nodeKilled() {
    kills++;
    if (log != null) {
      log.reset();
    }
    holding.clear();
    notifyAll();
  }

  /** Whether a call of the node is carried out; blocks while it is held. */
  synchronized boolean passes(String call, String path) {
    if (ignored) {
      return true;
    }
    String name = path.substring(path.lastIndexOf('/') + 1);
    if (log != null) {
      log.add(call, name);
    }
    for (Map.Entry<Integer, Awaited> each : awaited.entrySet()) {
      Awaited wanted = each.getValue();
      Pattern next = wanted.calls().element();
      if (next.call().equals(call) && next.file().matches(Path.of(name))) {
        wanted.calls().remove();
      }
      if (wanted.calls().isEmpty()) {
        int fault = each.getKey();
        awaited.remove(fault);
        return wanted.holds() && survivesHold(fault);
      }
    }
    return true;
  }

  private synchronized boolean survivesHold(int fault) {
    long before = kills;
    Deadline deadline = Deadline.in(MOST_HELD);
    holding.add(fault);
    try {
      while (holding.contains(fault) && !deadline.passed()) {
        wait(1 + deadline.left().toMillis());
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
    holding.remove(fault);
    return kills == before;
  }
}
