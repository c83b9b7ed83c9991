package dev.assay.checker.history;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The events by which a runner says what it does: their names, and safe ways to look into their
 * values.
 */
public final class Events {
  /**
   * First line of a run; value: {@code workload}, {@code kinds} (of its operations), {@code faults}
   * (the kinds asked for), {@code nodes}, and {@link #OURS}.
   */
  public static final String RUN = "run";

  /**
   * A field of {@link #RUN}: {@code false} when the cluster was not the harness's own, so that the
   * runner did not see its nodes' processes, and only what clients saw tells whether it served.
   */
  public static final String OURS = "ours";

  /**
   * A field of {@link #RUN}: {@code true} if clients choose the node themselves, so that an
   * operation's node is only its client's first contact.
   */
  public static final String FOLLOWS_LEADER = "followsLeader";

  /** A field of {@link #RUN}: the nodes whose majority decides, where that is not all of them. */
  public static final String VOTERS = "voters";

  /**
   * A field of {@link #RUN}: within so many milliseconds a majority that a fault leaves alone must
   * serve; 0 when the system promises no such thing.
   */
  public static final String FAILOVER = "failoverMillis";

  /**
   * The runner itself was kept from its work; value: {@code millis}, until now. So little time had
   * this machine for it that the nodes may have had none.
   */
  public static final String LATE = "late";

  /**
   * A field of the nemesis' answer to the call that begins a fault: so many milliseconds passed
   * before anything was done, since another fault was not over, or a moment had not come.
   */
  public static final String WAITED = "waitedMillis";

  /**
   * First line of a history that was converted from the format of another tool; value: {@code
   * meaning}, whose silence is to be understood.
   */
  public static final String RECORDED = "recorded";

  /** A phase begins; value: its name. */
  public static final String PHASE = "phase";

  /** The phase after healing, in which every node is read once more. */
  public static final String FINAL = "final";

  /** Everything is healed; value: {@code deadlineMillis}, by when the system must serve again. */
  public static final String HEALED = "healed";

  /** The system serves again; value: {@code millis} since the healing. */
  public static final String SERVING = "serving";

  /** The time to recover has passed; value: the last answer of each node that did not serve. */
  public static final String NOT_SERVING = "not-serving";

  /** The runner ended the run in order; without it the history was cut off. */
  public static final String END = "end";

  /** A node's process was started; value: {@code provoked}, {@code detail}. */
  public static final String STARTED = "started";

  /** A node's process ended; value: {@code provoked} (by a fault), {@code detail}. */
  public static final String DIED = "died";

  /** A leader was seen; value: {@code node}, {@code epoch}. */
  public static final String LEADER = "leader";

  /**
   * A field of an answer of the nemesis: {@code true} when it was the harness that could not do
   * what it should, so that nothing that follows from it is to be held against the system.
   */
  public static final String HARNESS_FAILED = "harnessFailed";

  /**
   * A field of an answer of the nemesis: {@code true} when the fault could not be undone. No new
   * fault starts after it. A server of the harness's own that was restarted and then crashes is not
   * a failed heal.
   */
  public static final String HEAL_FAILED = "healFailed";

  /**
   * A field of an answer of the nemesis: a path between nodes that no link fault reaches. The fault
   * is not proven, even if the path was first seen at its end.
   */
  public static final String BYPASS = "bypass";

  /**
   * A field of an answer of the nemesis to a cut that is not proven because its links never carried
   * anything: {@link #IDLE_CUT} or {@link #IDLE_ALL}.
   */
  public static final String IDLE = "idle";

  /** Other links are in use, so a cut of those could be proven. */
  public static final String IDLE_CUT = "cut";

  /** No link of this sort (between nodes, or of clients) has carried anything. */
  public static final String IDLE_ALL = "all";

  /**
   * A field of {@link #RUN}, present if the run must test failover: the nodes that must each be
   * removed even if a leader is known. Usually empty.
   */
  public static final String FAILOVER_TEST = "failoverTest";

  private static final Set<String> OF_RUNNER =
      Set.of(RUN, PHASE, HEALED, SERVING, NOT_SERVING, END);

  /** The field of {@link #RUN} that names the consistency model which transactions are held to. */
  public static final String CONSISTENCY = "consistency";

  /** Begins the error of an operation that failed without being refused by a server that works. */
  public static final String NOT_DONE = "not done: ";

  private Events() {}

  /** Whether the line is one by which a runner of ours says what it does. */
  public static boolean ofRunner(Entry entry) {
    return entry.type() == EntryType.EVENT && OF_RUNNER.contains(entry.f());
  }

  /** Whether the line invokes or completes a client's operation. */
  static boolean isOfOperation(Entry entry) {
    return entry.type() != EntryType.EVENT && entry.actor() instanceof Actor.Client;
  }

  /** Events and the lines of the nemesis and of nodes, in order. */
  public static Stream<Entry> besideOperations(List<Entry> history) {
    return history instanceof ReadHistory read
        ? read.besideOperations().stream()
        : history.stream().filter(entry -> !isOfOperation(entry));
  }

  /** The events of this name, in order. */
  public static Stream<Entry> of(List<Entry> history, String name) {
    return besideOperations(history)
        .filter(entry -> entry.type() == EntryType.EVENT && entry.f().equals(name));
  }

  /** Whether the nodes were the harness's own, so that it saw what became of their processes. */
  public static boolean ours(List<Entry> history) {
    return of(history, RUN).noneMatch(run -> Boolean.FALSE.equals(fields(run).get(OURS)));
  }

  /** The index at which the final phase begins; {@link Long#MAX_VALUE} if it never does. */
  public static long finalPhase(List<Entry> history) {
    return of(history, PHASE)
        .filter(entry -> FINAL.equals(entry.value()))
        .mapToLong(Entry::index)
        .findFirst()
        .orElse(Long.MAX_VALUE);
  }

  /** The value as a map; empty if it is none. */
  public static Map<?, ?> fields(Entry entry) {
    return entry.value() instanceof Map<?, ?> map ? map : Map.of();
  }

  /** The epoch of a {@link #LEADER} event; empty if the system has none. */
  public static String epoch(Entry leader) {
    String epoch = Objects.toString(fields(leader).get("epoch"), "");
    return epoch.equals("-1") ? "" : epoch;
  }

  /** The texts of a list in a map; empty if there is no such list. */
  public static List<String> texts(Map<?, ?> fields, String name) {
    return fields.get(name) instanceof List<?> list
        ? list.stream().map(String::valueOf).toList()
        : List.of();
  }
}
