package dev.assay.checker.history;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

/** The names of the events that a runner records, and safe accessors for their values. */
public final class Events {
  /**
   * First line of a run; value: {@code workload}, {@code kinds} (of its operations), {@code faults}
   * (the kinds requested), {@code nodes}, and {@link #OURS}.
   */
  public static final String RUN = "run";

  /**
   * A field of {@link #RUN}: {@code false} for an external cluster. The runner cannot see its
   * processes, so only the clients' results show whether it served.
   */
  public static final String OURS = "ours";

  /**
   * A field of {@link #RUN}: {@code true} if clients choose the node themselves, so that an
   * operation's node is only its client's first contact.
   */
  public static final String FOLLOWS_LEADER = "followsLeader";

  /** A field of the run event, if the system claims to serve under partial partitions. */
  public static final String PARTIAL_PARTITIONS = "partialPartitions";

  /** In {@link #RUN}: the regular expression for the log line of an installed snapshot. */
  public static final String SNAPSHOT_LOG = "snapshotLog";

  /** A field of {@link #RUN}: the nodes of each group that clients do not use, if there are any. */
  public static final String GROUPS = "groups";

  /**
   * A field of {@link #RUN}: the voting nodes, if the plan was drawn for them. Also an event: the
   * voting {@code nodes} from now on, as the description names them and the nodes report them.
   */
  public static final String VOTERS = "voters";

  /**
   * A field of {@link #RUN}: the time within which a majority unaffected by a fault must serve; 0
   * if the system has no such guarantee.
   */
  public static final String FAILOVER = "failoverMillis";

  /** A field of {@link #RUN}: the claims on leases, if the run's clients are resident. */
  public static final String LEASE = "lease";

  /** The runner stalled, so the nodes may have too; value: {@code millis}, ending now. */
  public static final String LATE = "late";

  /** Ends a run's stretches, with their number and the measured election and restart times. */
  public static final String PACE = "pace";

  /**
   * With the value true, a stretch keeps its faults and lets the clients write, because the
   * majority has stopped serving. With false, that wait is over.
   */
  public static final String STALL = "stall";

  /** In the entries that begin a fault: the nodes that were down although no fault held them. */
  public static final String STILL_DOWN = "stillDown";

  /**
   * A field of the nemesis' completion of a fault start: the milliseconds it waited before acting,
   * for another fault to end or for the right moment.
   */
  public static final String WAITED = "waitedMillis";

  /** First line of a converted history; value: {@code meaning}, the recorder's conventions. */
  public static final String RECORDED = "recorded";

  /** A phase begins; value: its name. */
  public static final String PHASE = "phase";

  /** The phase after healing, in which every node is read once more. */
  public static final String FINAL = "final";

  /**
   * The main phase is over and all faults are healed; value: {@code deadlineMillis}, the time
   * allowed to serve again, counted from the end of the last fault.
   */
  public static final String HEALED = "healed";

  /**
   * A field of {@link #HEALED}, present if an outage after the last fault has outlasted the main
   * phase or the deadline: the index of the entry that ended that fault.
   */
  public static final String OUTAGE_SINCE = "outageSince";

  /** The system serves again; value: {@code millis} since healing. */
  public static final String SERVING = "serving";

  /** The recovery deadline passed; value: the last response of each node that did not serve. */
  public static final String NOT_SERVING = "not-serving";

  /**
   * Precedes a late or missing recovery; value: the most frequent errors of the recovery probes,
   * each with {@code error}, {@code count} and {@code nodes}.
   */
  public static final String PROBE_ERRORS = "probe-errors";

  /** The run ended normally; a history without this event is truncated. */
  public static final String END = "end";

  /** A node's process was started; value: {@code provoked}, {@code detail}. */
  public static final String STARTED = "started";

  /**
   * A node's process ended; value: {@code provoked} (by a fault), {@code detail}, and the fields of
   * any {@link ExitReport}.
   */
  public static final String DIED = "died";

  /**
   * A node's port is open, but the step that must follow its start has not succeeded; value: {@code
   * detail}. It is repeated when the step fails in another way.
   */
  public static final String PREPARING = "preparing";

  /** The step that must follow a node's start has succeeded; value: {@code detail}. */
  public static final String PREPARED = "prepared";

  /**
   * All nodes crashed, and the run continues on computed disk states. Value: {@code text}, the
   * fault {@code kind}, the nodes that start {@code first}, the changes that were {@code unsynced},
   * and the last disk {@code calls}.
   */
  public static final String CRASH = "crash";

  /** After {@link #CRASH}, the nodes that started first have served without the others. */
  public static final String QUORUM_SERVED = "quorum-served";

  /**
   * On virtual time, the emulation has answered a program differently from a usual Linux. The actor
   * is a node, or the harness for a client program or hook. Value: {@code detail}, {@link
   * #ALSO_ON_LINUX} and {@link #ACTS_ON}.
   */
  public static final String GAP = "gap";

  /** A field of {@link #GAP}: whether some Linux systems give the same answer. */
  public static final String ALSO_ON_LINUX = "alsoOnLinux";

  /** A field of {@link #GAP}: the nodes that the hook was changing, if any. */
  public static final String ACTS_ON = "actsOn";

  /** On virtual time, the cluster did not start; value: {@code detail}. */
  public static final String NOT_STARTED = "not-started";

  /** An exact replay has left the course of the earlier run; value: {@code detail}. */
  public static final String REPLAY_DIFFERS = "replay-differs";

  /** The name of the unknown result of a run with that event. */
  public static final String REPEATS = "repeats";

  /**
   * A node has reported the values that the run's invariants refer to; value: {@code leads}, and
   * {@code values} by name.
   */
  public static final String STATE = "state";

  /**
   * A node's answer about its role, if the run claims one leader at a time; value: {@code leads},
   * and {@code queryNanos}, the time since the query began. Empty if the node gave no answer.
   */
  public static final String ROLE = "role";

  /** A leader was seen; value: {@code node}, {@code epoch}. */
  public static final String LEADER = "leader";

  /**
   * A field of a nemesis completion: {@code true} if the harness itself failed, so the consequences
   * must not be blamed on the system.
   */
  public static final String HARNESS_FAILED = "harnessFailed";

  /**
   * A field of a power loss's completion, or of a crash: {@code true} if it may have discarded data
   * that a node had made durable by calls which Assay could not see.
   */
  public static final String MISSED_SYNCS = "missedSyncs";

  /**
   * A field of the heal of a clock fault: {@code true} if a node waits for times on the wall clock
   * that Assay could not shift, so that it may have stalled through no fault of its own.
   */
  public static final String UNSHIFTED_DEADLINES = "unshiftedDeadlines";

  /**
   * A field of a nemesis completion: {@code true} if the fault could not be undone; no new fault
   * starts after that. A harness-run server that crashes after its restart is not a failed heal.
   */
  public static final String HEAL_FAILED = "healFailed";

  /**
   * A field of a nemesis completion: a path between nodes that no link fault reaches. The fault is
   * not proven, even if the path was first seen at its end.
   */
  public static final String BYPASS = "bypass";

  /**
   * A field of a nemesis completion for a fault that is not proven because its links never carried
   * traffic: {@link #IDLE_CUT} or {@link #IDLE_ALL}.
   */
  public static final String IDLE = "idle";

  /**
   * A field of a nemesis completion for a fault that found nothing in the server to act on, such as
   * a reset without TCP connections: {@link #INAPPLICABLE_NOW} or {@link #INAPPLICABLE_ALWAYS}.
   */
  public static final String INAPPLICABLE = "inapplicable";

  /** Another attempt may succeed. */
  public static final String INAPPLICABLE_NOW = "now";

  /** The way in which the server works rules the fault out. */
  public static final String INAPPLICABLE_ALWAYS = "always";

  /**
   * True beside {@link #INAPPLICABLE} if the user did not name the fault's kind, so that the run
   * may do without it. In the event {@link #RUN}, it is true if a search wrote the run's steps.
   */
  public static final String OPTIONAL = "optional";

  /** Other links are in use, so a cut of those could be proven. */
  public static final String IDLE_CUT = "cut";

  /** No link of this sort (between nodes, or from clients) has carried traffic. */
  public static final String IDLE_ALL = "all";

  /**
   * A field of {@link #RUN}, present if the run must test failover: the nodes that must each be
   * removed even if a leader is known. Usually empty.
   */
  public static final String FAILOVER_TEST = "failoverTest";

  private static final Set<String> OF_RUNNER =
      Set.of(RUN, PHASE, HEALED, SERVING, NOT_SERVING, PROBE_ERRORS, END);

  /** A field of {@link #RUN}: the consistency model that transactions are checked against. */
  public static final String CONSISTENCY = "consistency";

  /** The error prefix of an operation that failed without a working server refusing it. */
  public static final String NOT_DONE = "not done: ";

  private Events() {}

  /** Whether the line is one of the runner's lifecycle events. */
  public static boolean ofRunner(Entry entry) {
    return entry.type() == EntryType.EVENT && OF_RUNNER.contains(entry.f());
  }

  /** Whether the line records a node's answer to a status query. */
  public static boolean isNodeAnswer(Entry entry) {
    return entry.f().equals(STATE) || entry.f().equals(ROLE);
  }

  /** Whether the line invokes or completes a client's operation. */
  public static boolean isOfOperation(Entry entry) {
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

  /** The fields of the {@link #RUN} event; empty if there is none. */
  public static Map<?, ?> run(List<Entry> history) {
    return of(history, RUN).findFirst().<Map<?, ?>>map(Events::fields).orElse(Map.of());
  }

  /** The number of a run's clients; 0 for another tool's history. */
  public static int clients(List<Entry> history) {
    return run(history).get("concurrency") instanceof Long count
        ? Math.clamp(count, 0, Integer.MAX_VALUE)
        : 0;
  }

  /** Whether the harness ran the nodes itself, and so could observe their processes. */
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

  /** The {@link #CRASH} events, in order. */
  public static List<Entry> crashes(List<Entry> history) {
    return of(history, CRASH).filter(each -> fields(each).containsKey("first")).toList();
  }

  /** The value as a map; empty if it is not one. */
  public static Map<?, ?> fields(Entry entry) {
    return entry.value() instanceof Map<?, ?> map ? map : Map.of();
  }

  /** The epoch of a {@link #LEADER} event; empty if the system has none. */
  public static String epoch(Entry leader) {
    String epoch = Objects.toString(fields(leader).get("epoch"), "");
    return epoch.equals("-1") ? "" : epoch;
  }

  /** A list field as strings; empty if there is no such list. */
  public static List<String> texts(Map<?, ?> fields, String name) {
    return fields.get(name) instanceof List<?> list
        ? list.stream().map(String::valueOf).toList()
        : List.of();
  }

  /** The nodes of each group but the main one, from the fields of a {@code run} event. */
  public static Map<String, List<String>> groups(Map<?, ?> run) {
    Map<String, List<String>> nodes = new LinkedHashMap<>();
    if (run.get(GROUPS) instanceof Map<?, ?> groups) {
      groups.keySet().forEach(name -> nodes.put("" + name, texts(groups, "" + name)));
    }
    return nodes;
  }
}
