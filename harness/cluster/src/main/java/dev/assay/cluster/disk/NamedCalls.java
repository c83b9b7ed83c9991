package dev.assay.cluster.disk;

import dev.assay.cluster.Deadline;
import dev.assay.core.machine.Machine;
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
 * Disk faults that wait for a call on a named file, such as {@code rename:epoch.tmp} or {@code
 * write:log.*}. Each fails or holds the first matching call. Thread-safe.
 */
final class NamedCalls {
  static final String CREATE = "create";
  static final String WRITE = "write";
  static final String SYNC = "sync";
  static final String RENAME = "rename";
  static final String TRUNCATE = "truncate";

  static final String DELETE = "delete";

  static final List<String> CALLS = List.of(CREATE, WRITE, SYNC, RENAME, TRUNCATE, DELETE);

  /** The longest that a call is held, even if its fault never ends. */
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
            "the disk call %s must be CALL:FILE, with CALL one of %s".formatted(text, CALLS));
      }
      return new Pattern(parts[0], FileSystems.getDefault().getPathMatcher("glob:" + parts[1]));
    }
  }

  /** The fault hits the last call, after the others have passed in this order. */
  private record Awaited(Deque<Pattern> calls, boolean holds) {}

  /**
   * Makes a fault wait for {@code calls}, each {@code CALL:GLOB} with a glob for the base name. The
   * last call hangs until the fault ends if {@code holds}, and otherwise fails. Throws {@code
   * IllegalArgumentException} for an unknown call.
   */
  synchronized void await(int fault, List<String> calls, boolean holds) {
    awaited.put(
        fault, new Awaited(new ArrayDeque<>(calls.stream().map(Pattern::of).toList()), holds));
  }

  synchronized void logTo(CallLog calls) {
    log = calls;
  }

  /** Ignores calls while the harness writes the node's configuration. */
  synchronized void ignore(boolean calls) {
    ignored = calls;
  }

  /** How often the node has been killed. */
  synchronized long kills() {
    return kills;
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

  /** Ends a fault and releases the call that it holds. */
  synchronized void end(int fault) {
    awaited.remove(fault);
    holding.remove(fault);
    Machine.current().wakeAll(this);
  }

  /** Aborts held calls, since a killed node cannot exit before they return. */
  synchronized void nodeKilled() {
    kills++;
    if (log != null) {
      log.reset();
    }
    holding.clear();
    Machine.current().wakeAll(this);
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
        Machine.current().waitOn(this, deadline.left());
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
    holding.remove(fault);
    return kills == before;
  }
}
