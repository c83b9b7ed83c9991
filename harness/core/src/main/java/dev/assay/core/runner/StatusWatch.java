package dev.assay.core.runner;

import dev.assay.checker.history.Actor;
import dev.assay.checker.history.Events;
import dev.assay.core.fault.NodeGroups;
import dev.assay.core.spi.Cluster;
import dev.assay.core.spi.Cluster.NodeStatus;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Polls every node's status, and records each leader of the main group when it is first seen. An
 * unanswered query is repeated after a timeout, and its late answer ignored. Late polls are
 * recorded too.
 */
final class StatusWatch {
  private static final long CALM_NANOS = 250_000_000;
  private static final long KEEN_NANOS = 100_000_000;
  private static final long SPARING_NANOS = 2_000_000_000;
  private static final long GIVE_UP_NANOS = 3_000_000_000L;

  /** A poll this late shows that the machine is overloaded, which also affects the nodes. */
  private static final long LATE_NANOS = 250_000_000;

  /** The maximum number of leaders remembered; further ones are still recorded. */
  private static final int MOST_LEADERS = 10_000;

  private static final String FOLLOW =
      "; if only the leader serves requests, clients must follow it (docs/describing.md)";

  private final RunnerTasks turns;
  private final Cluster cluster;
  private List<String> nodes;
  private final Journal journal;
  private final Map<String, Asked> asked = new LinkedHashMap<>();

  /** The newest answered query for each node. */
  private final Map<String, Asked> answers = new TreeMap<>();

  private final Set<Leader> leaders = new LinkedHashSet<>();

  /** When each node was last seen to begin or to end a term. */
  private final Map<String, Long> changedNanos = new TreeMap<>();

  private boolean stopped;
  private boolean sparing;
  private long due;
  private @Nullable Watching keen;

  private record Leader(String node, long epoch) {}

  private record Watching(long sinceNanos, Runnable healthy) {}

  /** A status query; {@code answer} is null until the node replies. */
  private record Asked(long atNanos, @Nullable NodeStatus answer) {}

  StatusWatch(RunnerTasks turns, Cluster cluster, Journal journal) {
    this.turns = turns;
    this.cluster = cluster;
    this.nodes = NodeGroups.of(cluster).all();
    this.journal = journal;
  }

  void start() {
    due = turns.now();
    tick();
  }

  /** Watches only these nodes from now on. */
  void limitTo(List<String> running) {
    nodes = List.copyOf(running);
  }

  /**
   * Asks often only while health is awaited, and then only one node that does not serve yet. A
   * query that runs a hook can take more processor time than the server.
   */
  void spareQueries() {
    sparing = true;
  }

  private boolean isSpared(String node, long ageNanos) {
    if (!sparing || ageNanos >= SPARING_NANOS) {
      return false;
    }
    return keen == null
        || nodes.stream()
            .filter(this::wasNotServing)
            .limit(1)
            .anyMatch(first -> !first.equals(node));
  }

  private boolean wasNotServing(String node) {
    Asked last = answers.get(node);
    return last == null || !Objects.requireNonNull(last.answer()).serves();
  }

  void stop() {
    stopped = true;
  }

  /**
   * Polls faster until new queries show that all nodes serve in the same epoch and exactly one
   * leads (or none reports a role), then runs {@code healthy} once. Nodes of other groups need only
   * serve. For an external cluster it runs at once: the nodes' own status proves nothing there, so
   * clients must find out.
   */
  void awaitHealth(Runnable healthy) {
    if (!cluster.ours()) {
      healthy.run();
      return;
    }
    keen = new Watching(turns.now(), healthy);
  }

  void giveUpWaiting() {
    keen = null;
  }

  /** For the message of a failed start: the state of each node, then {@link #troubles}. */
  String summary(@Nullable ClientStage clients) {
    StringBuilder text = new StringBuilder();
    Map<String, String> troubles = troubles(clients);
    for (String node : nodes) {
      Asked last = answers.get(node);
      String why = troubles.getOrDefault(node, state(last == null ? null : last.answer()));
      text.append("; ").append(node).append(": ").append(why);
    }
    boolean pinned = cluster.ours() && !cluster.clientsFollowLeader();
    boolean someServe = pinned && keen == null && troubles.size() < cluster.nodes().size();
    return text + (someServe ? FOLLOW : "");
  }

  /** The nodes that keep the cluster from serving, each with its last error and log tail. */
  Map<String, String> troubles(@Nullable ClientStage clients) {
    Map<String, String> errors = unhealthy();
    Map<String, String> troubles = new TreeMap<>();
    (errors.isEmpty() && clients != null ? clients.unserved() : errors)
        .forEach((node, error) -> {
          String log = cluster.logEnd(node);
          troubles.put(
              node, "%.400s%s".formatted(error, log.isEmpty() ? "" : "; its log ends: " + log));
        });
    return troubles;
  }

  private static String state(@Nullable NodeStatus answer) {
    if (answer == null || !answer.reachable()) {
      return answer == null ? "no answer" : "down";
    }
    return (answer.mode().isEmpty() ? "not ready" : answer.mode())
        + (answer.epoch() < 0 ? "" : " in epoch " + answer.epoch());
  }

  private void tick() {
    if (stopped) {
      return;
    }
    long now = turns.now();
    long late = now - due;
    if (late >= LATE_NANOS) {
      journal.event(Events.LATE, Map.of("millis", late / 1_000_000));
    }
    // Answers that take longer than a tick could otherwise never all be complete at once.
    boolean aligning =
        keen != null
            && healthy(answers, keen.sinceNanos())
            && asked.values().stream().anyMatch(each -> each.answer() == null);
    for (String node : nodes) {
      @Nullable Asked before = asked.get(node);
      if (before == null
          || (before.answer() != null && !aligning && !isSpared(node, now - before.atNanos()))
          || now - before.atNanos() >= GIVE_UP_NANOS) {
        ask(node, now);
      }
    }
    long pause = keen == null && !sparing ? CALM_NANOS : KEEN_NANOS;
    due = now + pause;
    turns.at(due, this::tick);
  }

  private void ask(String node, long now) {
    Asked question = new Asked(now, null);
    asked.put(node, question);
    cluster.status(node, status -> turns.soon(() -> answered(node, question, status)));
  }

  private void answered(String node, Asked question, NodeStatus status) {
    @Nullable Asked latest = asked.get(node);
    if (stopped || latest == null || latest.atNanos() != question.atNanos()) {
      return;
    }
    Asked complete = new Asked(question.atNanos(), status);
    asked.put(node, complete);
    answers.put(node, complete);
    note(node, status, question.atNanos());
    @Nullable Watching watching = keen;
    if (watching != null && healthy(asked, watching.sinceNanos())) {
      keen = null;
      watching.healthy().run();
    }
  }

  /**
   * Records a new leader, if this status shows one. Without epochs, a node begins a second term
   * only after it has reported another role or has died; a query that it missed shows neither.
   */
  void note(String node, NodeStatus status, long askedNanos) {
    if (status.epoch() < 0 && askedNanos < changedNanos.getOrDefault(node, Long.MIN_VALUE)) {
      // The answer may be older than the one that showed the change.
      return;
    }
    if (status.leads() && cluster.nodes().contains(node)) {
      noteLeader(new Leader(node, status.epoch()));
    } else if (!status.mode().isEmpty() && leaders.remove(new Leader(node, -1))) {
      changedNanos.put(node, turns.now());
    }
  }

  /** Ends the node's term, if it leads. */
  void died(String node) {
    leaders.remove(new Leader(node, -1));
    changedNanos.put(node, turns.now());
  }

  private void noteLeader(Leader leader) {
    if (leaders.contains(leader)) {
      return;
    }
    if (leader.epoch() < 0) {
      changedNanos.put(leader.node(), turns.now());
    }
    if (leaders.size() < MOST_LEADERS) {
      leaders.add(leader);
    }
    Map<String, Object> value = new LinkedHashMap<>();
    value.put("node", leader.node());
    value.put("epoch", leader.epoch());
    journal.event(new Actor.Node(leader.node()), "leader", value);
  }

  /** The nodes that are down, if clients follow the leader and so cannot show that. */
  List<String> downUnnoticed() {
    return !cluster.ours() || !cluster.clientsFollowLeader()
        ? List.of()
        : answers.entrySet().stream()
            .filter(each -> !Objects.requireNonNull(each.getValue().answer()).reachable())
            .map(Map.Entry::getKey)
            .toList();
  }

  /** Whether the newest answers show health and were all requested since {@code sinceNanos}. */
  boolean lastSeenHealthy(long sinceNanos) {
    return !cluster.ours() || healthy(answers, sinceNanos);
  }

  /**
   * The last status of each node that does not serve, or of all nodes if they serve but disagree on
   * the leader. Empty unless health is awaited.
   */
  private Map<String, String> unhealthy() {
    Map<String, String> all = new TreeMap<>();
    Map<String, String> idle = new TreeMap<>();
    for (String node : nodes) {
      Asked last = answers.get(node);
      NodeStatus answer =
          last == null || turns.now() - last.atNanos() > 2 * GIVE_UP_NANOS ? null : last.answer();
      String detail = answer == null ? "" : answer.detail().strip().replaceAll("\\s+", " ");
      String said = state(answer) + (detail.isEmpty() ? "" : " (" + detail + ")");
      all.put(node, said);
      if (answer == null || !answer.serves()) {
        idle.put(node, said);
      }
    }
    return keen == null ? Map.of() : idle.isEmpty() ? all : idle;
  }

  private boolean healthy(Map<String, Asked> known, long sinceNanos) {
    int leading = 0;
    int unled = 0;
    Set<Long> epochs = new TreeSet<>();
    for (String node : nodes) {
      @Nullable Asked question = known.get(node);
      if (question == null || question.atNanos() < sinceNanos) {
        return false;
      }
      NodeStatus answer = question.answer();
      if (answer == null || !answer.serves()) {
        return false;
      }
      if (cluster.nodes().contains(node)) {
        leading += answer.leads() ? 1 : 0;
        unled += answer.servesUnled() ? 1 : 0;
        epochs.add(answer.epoch());
      }
    }
    boolean oneLeads =
        unled == 0
            ? leading == 1
            : unled == nodes.stream().filter(cluster.nodes()::contains).count();
    return oneLeads && epochs.size() == 1;
  }
}
