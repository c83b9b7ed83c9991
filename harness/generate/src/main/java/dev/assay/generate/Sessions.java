package dev.assay.generate;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The sessions of a run's processes, and their pending notifications. A process stays on one node.
 * It opens a session with its first operation, and a new one after that session ends.
 */
final class Sessions {
  /** The negotiated session timeout. */
  static final long TIMEOUT_MILLIS = 4_000;

  final List<String> nodes;
  private final Map<Integer, String> placed = new HashMap<>();
  private final Map<Integer, String> open = new HashMap<>();
  private final Set<Integer> leaving = new HashSet<>();
  private final List<Notice> notices = new ArrayList<>();
  private long begun;

  /** Takes the cluster's nodes; with none, no process has a session. */
  Sessions(List<String> nodes) {
    this.nodes = List.copyOf(nodes);
  }

  /** A notification for a process. */
  record Notice(int process, String f, @Nullable String key, Map<String, Object> value) {}

  /** Assigns fresh processes to the nodes, one each. */
  void placeOnEachNode(List<Integer> processes) {
    for (int at = 0; at < nodes.size(); at++) {
      placed.put(processes.get(at), nodes.get(at));
    }
  }

  /** The node that a process is assigned to; null without nodes. */
  @Nullable String node(int process) {
    return nodes.isEmpty() ? null : placed.getOrDefault(process, nodes.get(process % nodes.size()));
  }

  /** The session of a process; null if it has none now. */
  @Nullable String of(int process) {
    return open.get(process);
  }

  /** Opens a session for a process that has none; false without nodes, or if it has one. */
  boolean connect(int process) {
    if (nodes.isEmpty() || open.containsKey(process)) {
      return false;
    }
    open.put(process, "0x" + Long.toHexString(++begun));
    return true;
  }

  /** Ends the session once the process's open operation completes. */
  void leave(int process) {
    leaving.add(process);
  }

  /** Called when the process's open operation completes. */
  void completed(int process) {
    if (leaving.remove(process)) {
      open.remove(process);
    }
  }

  /** Ends the session now. */
  void end(int process) {
    open.remove(process);
  }

  /** Drops all state of a lost process. */
  void forget(int process) {
    open.remove(process);
    placed.remove(process);
    leaving.remove(process);
  }

  void post(Notice notice) {
    notices.add(notice);
  }

  /** Removes and returns the pending notifications. */
  List<Notice> takeNotices() {
    List<Notice> pending = List.copyOf(notices);
    notices.clear();
    return pending;
  }
}
