package dev.assay.core.runner;

import dev.assay.checker.history.Actor;
import dev.assay.checker.history.Events;
import dev.assay.core.run.Secrets;
import dev.assay.core.spi.Cluster;
import dev.assay.core.spi.Cluster.NodeStatus;
import dev.assay.core.spi.Driver;
import dev.assay.core.view.ClusterView;
import dev.assay.core.view.StatusPoller;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Keeps every node's status fresh throughout a run, awaits the cluster's health, and records each
 * new leader. Late polls are recorded too.
 */
final class StatusWatch implements ClusterView.Listener {
  private static final long CALM_NANOS = 250_000_000;
  private static final long KEEN_NANOS = 100_000_000;
  private static final long SPARING_NANOS = 2_000_000_000;

  /** A poll this late shows that the machine is overloaded, which also affects the nodes. */
  private static final long LATE_NANOS = 250_000_000;

  private static final String FOLLOW =
      "; if only the leader serves requests, clients must follow it"
          + " (docs/reference/description.md)";

  private final Driver driver;
  private final ClusterView view;
  private final Cluster cluster;
  private final Journal journal;
  private List<String> nodes;

  private boolean stopped;
  private boolean sparing;
  private boolean sharing;
  private boolean sparesStopped;
  private boolean sparesFollowers;
  private long due;
  private @Nullable Watching keen;

  private record Watching(long sinceNanos, Runnable healthy) {}

  StatusWatch(ClusterView view, Journal journal) {
    this.driver = view.driver();
    this.view = view;
    this.cluster = view.cluster();
    this.nodes = view.groups().all();
    this.journal = journal;
    view.listen(this);
    view.poller().onAnswer(this::answered);
  }

  @Override
  public void termBegun(String node, long epoch) {
    Map<String, Object> value = new LinkedHashMap<>();
    value.put("node", node);
    value.put("epoch", epoch);
    if (!stopped) {
      journal.event(new Actor.Node(node), Events.LEADER, value);
    }
  }

  @Override
  public void votersChanged() {
    if (!stopped) {
      journal.event(Events.VOTERS, Map.of("nodes", view.voters()));
    }
  }

  void start() {
    due = driver.now();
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

  /**
   * While others keep asking the nodes, and no health is awaited, asks only a node whose last
   * answer is old.
   */
  void shareAnswers(boolean othersAsk) {
    sharing = othersAsk;
  }

  /** While answers are shared, does not ask a node that a fault has paused or killed. */
  void spareStoppedNodes() {
    sparesStopped = true;
  }

  /**
   * While the leader still leads and reaches a quorum, asks the others rarely, unless they report a
   * state for the invariants.
   */
  void spareFollowers() {
    sparesFollowers = true;
  }

  private boolean isSpared(String node) {
    return sparesFollowers
        && view.isLed()
        && !node.equals(view.leader())
        && view.is(node, 0, status -> status.serves() && status.state().isEmpty());
  }

  private boolean isDue(String node, long ageNanos) {
    if (keen == null) {
      return ageNanos >= (sparing || sharing || isSpared(node) ? SPARING_NANOS : CALM_NANOS);
    }
    return !sparing
        || ageNanos >= SPARING_NANOS
        || nodes.stream()
            .filter(each -> !view.is(each, 0, NodeStatus::serves))
            .limit(1)
            .allMatch(node::equals);
  }

  void stop() {
    stopped = true;
  }

  /**
   * Polls faster until new queries show that all nodes serve and exactly one leads (or none reports
   * a role), then runs {@code healthy} once. Epochs are not compared, since a node may report an
   * old one until the next write. Nodes of other groups need only serve. For an external cluster it
   * runs at once: the nodes' own status proves nothing there, so clients must find out.
   */
  void awaitHealth(Runnable healthy) {
    if (!cluster.ours()) {
      healthy.run();
      return;
    }
    keen = new Watching(driver.now(), healthy);
  }

  void giveUpWaiting() {
    keen = null;
  }

  /** For the message of a failed start: the state of each node, then {@link #troubles}. */
  String summary(@Nullable ClientStage clients) {
    StringBuilder text = new StringBuilder();
    Map<String, String> troubles = troubles(clients);
    for (String node : nodes) {
      String why = troubles.getOrDefault(node, state(status(node, 0)));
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
              node,
              "%.400s%s"
                  .formatted(Secrets.masked(error), log.isEmpty() ? "" : "; its log ends: " + log));
        });
    return troubles;
  }

  private @Nullable NodeStatus status(String node, long sinceNanos) {
    return view.answer(node, sinceNanos).map(ClusterView.Answer::status).orElse(null);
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
    long now = driver.now();
    long late = now - due;
    if (late >= LATE_NANOS) {
      journal.event(Events.LATE, Map.of("millis", late / 1_000_000));
    }
    // Answers that take longer than a tick could otherwise never all be complete at once.
    boolean aligning =
        keen != null && healthy(keen.sinceNanos()) && !view.poller().haveAnswered(nodes);
    boolean allNodes = !(sparesStopped && sharing && keen == null);
    var _ =
        view.poller()
            .poll(
                nodes.stream().filter(node -> allNodes || view.reach().runs(node)).toList(),
                (node, age) -> !aligning && isDue(node, age));
    long pause = keen == null && !sparing ? CALM_NANOS : KEEN_NANOS;
    due = now + pause;
    driver.at(due, this::tick);
  }

  private void answered() {
    Watching watching = keen;
    if (!stopped
        && watching != null
        && view.poller().haveAnswered(nodes)
        && healthy(watching.sinceNanos())) {
      keen = null;
      watching.healthy().run();
    }
  }

  /** The nodes that are down, if clients follow the leader and so cannot show that. */
  List<String> downUnnoticed() {
    return cluster.ours() && cluster.clientsFollowLeader()
        ? nodes.stream()
            .filter(node -> view.is(node, 0, status -> !status.reachable()))
            .sorted()
            .toList()
        : List.of();
  }

  /** Whether the newest answers show health and were all requested since {@code sinceNanos}. */
  boolean lastSeenHealthy(long sinceNanos) {
    return !cluster.ours() || healthy(sinceNanos);
  }

  /**
   * The last status of each node that does not serve, or of all nodes if they serve but disagree on
   * the leader. Empty unless health is awaited.
   */
  private Map<String, String> unhealthy() {
    Map<String, String> all = new TreeMap<>();
    Map<String, String> idle = new TreeMap<>();
    for (String node : nodes) {
      NodeStatus answer = status(node, driver.now() - 2 * StatusPoller.GIVE_UP_NANOS);
      String detail = answer == null ? "" : answer.detail().strip().replaceAll("\\s+", " ");
      String said = state(answer) + (detail.isEmpty() ? "" : " (" + detail + ")");
      all.put(node, said);
      if (answer == null || !answer.serves()) {
        idle.put(node, said);
      }
    }
    return keen == null ? Map.of() : idle.isEmpty() ? all : idle;
  }

  private boolean healthy(long sinceNanos) {
    int leading = 0;
    int unled = 0;
    for (String node : nodes) {
      NodeStatus answer = status(node, sinceNanos);
      if (answer == null || !answer.serves()) {
        return false;
      }
      if (cluster.nodes().contains(node)) {
        leading += answer.leads() ? 1 : 0;
        unled += answer.servesUnled() ? 1 : 0;
      }
    }
    return unled == 0
        ? leading == 1
        : unled == nodes.stream().filter(cluster.nodes()::contains).count();
  }
}
