package dev.assay.core.view;

import dev.assay.core.fault.FaultAction.Link;
import dev.assay.core.fault.Traffic;
import dev.assay.core.spi.Cluster.NodeStatus;
import dev.assay.core.spi.Driver;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Notices an election within milliseconds, and measures how long elections take. While there is no
 * leader, a node is asked for its status whenever it has sent or received a message. If nodes
 * report no roles, the first acknowledged write marks the election, and the node that has sent the
 * most messages is taken for the leader. A wrong guess only makes a fault less useful.
 */
public final class Elections implements ClusterView.Listener {
  private static final long MILLI = 1_000_000;

  /** The time between queries: with a leader, without one, and right after a message. */
  private static final long CALM_NANOS = 100 * MILLI;

  private static final long KEEN_NANOS = 40 * MILLI;
  private static final long ACTIVE_NANOS = 6 * MILLI;

  /**
   * The same times where {@link #stirred} reports each node's events: after one, and without any.
   */
  private static final long STIRRED_CALM_NANOS = 200 * MILLI;

  private static final long QUIET_KEEN_NANOS = 200 * MILLI;
  private static final long QUIET_CALM_NANOS = 1_000 * MILLI;

  /**
   * A query may itself cause messages, as in NATS, and so the next query. After this many in a slow
   * election, a node's queries are spaced by a little less than the lag that messages have there.
   */
  private static final int MOST_PROMPT_QUERIES = 100;

  private static final long SLOW_NANOS = 3_000 * MILLI;
  private static final long SPACED_NANOS = 25 * MILLI;

  private final Pace pace = new Pace(300 * MILLI);
  private final ClusterView view;
  private final Driver driver;
  private final Traffic traffic;
  private final Reachability reach;
  private final Runnable newLeader;
  private final Map<String, Voter> voters = new LinkedHashMap<>();

  /** The view's leader, and whether it led, at the last update. */
  private String leader = "";

  private boolean led;
  private int leaders;

  /** Since when a quorum has been without a leader; -1 if there is a leader or no quorum. */
  private long lostNanos = -1;

  /** When the latest leader was lost. */
  private long goneNanos;

  /** Whether a fault removed it. After a leader steps down, no node waits for a timeout. */
  private boolean removed;

  private boolean seesEvents;

  private static final class Voter {
    /** Since when it can reach a quorum; -1 if it cannot. */
    private long connectedNanos = -1;

    private boolean wanted;
    private long activeNanos;
    private long messages;
    private long sentBefore;
    private long stirredNanos;

    /** Its queries since there was a leader. */
    private int queries;
  }

  /** Runs {@code newLeader} whenever the view takes a node for the leader. */
  public Elections(ClusterView view, Traffic traffic, Runnable newLeader) {
    this.view = view;
    this.driver = view.driver();
    this.traffic = traffic;
    this.reach = view.reach();
    this.newLeader = newLeader;
    followVoters();
  }

  private void followVoters() {
    voters.keySet().retainAll(view.voters());
    view.voters().forEach(name -> voters.computeIfAbsent(name, _ -> new Voter()));
  }

  public void start() {
    view.listen(this);
    update();
    leaders = led ? 1 : 0;
  }

  /** The usual time from the removal of a leader to the election of another. */
  public Pace pace() {
    return pace;
  }

  /** The number of elections since the first leader was found. */
  public int count() {
    return Math.max(0, leaders - 1);
  }

  /** Asks these nodes for their status at the next {@link #poll}. */
  public void askSoon(List<String> names) {
    followVoters();
    names.forEach(name -> voter(name).wanted = true);
  }

  /**
   * Notes that a node has done something other than its routine. From then on, nodes are mostly
   * asked after that, since a query costs more on virtual time than the messages of an election.
   */
  public void stirred(String name) {
    seesEvents = true;
    followVoters();
    voter(name).stirredNanos = driver.now();
  }

  private boolean isDue(String name, long age) {
    Voter node = voter(name);
    long now = driver.now();
    boolean candidate = !led && reach.reachesQuorum(name);
    long askedNanos = now - age;
    boolean slow = pace.nanos() > SLOW_NANOS || (lostNanos >= 0 && now - lostNanos > SLOW_NANOS);
    boolean prompt = !slow || node.queries < MOST_PROMPT_QUERIES || age >= SPACED_NANOS;
    if (seesEvents) {
      boolean awaited = candidate || !view.is(name, 0, NodeStatus::reachable);

      return node.stirredNanos >= askedNanos
          ? (candidate && prompt) || age >= STIRRED_CALM_NANOS
          : age >= (awaited ? QUIET_KEEN_NANOS : QUIET_CALM_NANOS);
    }
    return age >= (candidate ? KEEN_NANOS : CALM_NANOS)
        || (candidate && prompt && askedNanos < node.activeNanos + ACTIVE_NANOS);
  }

  /** Sends the queries that are due. */
  public void poll() {
    if (!view.reportsRoles()) {
      return;
    }
    List<String> running = voters.keySet().stream().filter(reach::runs).toList();
    if (!led && !seesEvents) {
      running.stream().filter(reach::reachesQuorum).forEach(this::noteMessages);
    }
    StatusPoller.Need need = (name, age) -> voter(name).wanted || isDue(name, age);
    for (String name : view.poller().poll(running, need)) {
      Voter node = voter(name);
      node.wanted = false;
      node.queries = led ? 0 : node.queries + 1;
    }
  }

  private void noteMessages(String name) {
    Voter node = voter(name);
    long messages = sent(name) + received(name);
    node.activeNanos = messages == node.messages ? node.activeNanos : driver.now();
    node.messages = messages;
  }

  /** Notes an acknowledged write; {@code answeredBy} is its node, if the client named one. */
  public void written(long invokedNanos, @Nullable String answeredBy) {
    if (lostNanos >= 0 && invokedNanos >= lostNanos && !view.reportsRoles()) {
      voters.keySet().stream()
          .filter(reach::reachesQuorum)
          .max(
              Comparator.comparingLong(name ->
                  name.equals(answeredBy) ? Long.MAX_VALUE : sent(name) - voter(name).sentBefore))
          .ifPresent(name -> {
            view.follow(name);
            elected();
          });
    }
  }

  @Override
  public void elected() {
    // Nodes that were without a quorum for long have timed out already, and elect sooner.
    boolean replaced = removed && !view.leader().equals(leader);
    if (leaders++ > 0 && replaced && lostNanos >= 0 && lostNanos - goneNanos < pace.nanos() / 3) {
      pace.add(driver.now() - goneNanos);
    }
    update();
    newLeader.run();
  }

  /** A deposed leader that returns claims to lead for a moment; a lasting claim is true. */
  @Override
  public void answered(String name) {
    Voter node = voters.get(name);
    boolean undisputed =
        node != null
            && view.is(name, 0, NodeStatus::leads)
            && view.claims(name)
            && !name.equals(view.leader())
            && lostNanos >= 0
            && node.connectedNanos >= 0
            && driver.now() - Math.max(lostNanos, node.connectedNanos) > pace.nanos();
    if (undisputed) {
      view.follow(name);
    }
    update();
    if (undisputed) {
      newLeader.run();
    }
  }

  @Override
  public void faultsChanged() {
    update();
  }

  private void update() {
    followVoters();
    long now = driver.now();
    voters.forEach((name, node) -> {
      long since = node.connectedNanos < 0 ? now : node.connectedNanos;
      node.connectedNanos = reach.reachesQuorum(name) ? since : -1;
    });
    leader = view.leader();
    goneNanos = led ? now : goneNanos;
    removed = led ? !reach.reachesQuorum(leader) : removed;
    led = view.isLed();
    if (led || !reach.hasQuorum()) {
      lostNanos = -1;
    } else if (lostNanos < 0) {
      lostNanos = now;
      voters.forEach((name, node) -> node.sentBefore = sent(name));
    }
  }

  private long sent(String name) {
    return others(name).mapToLong(other -> traffic.sent(new Link(name, other))).sum();
  }

  private long received(String name) {
    return others(name).mapToLong(other -> traffic.delivered(new Link(other, name))).sum();
  }

  private Stream<String> others(String name) {
    return voters.keySet().stream().filter(other -> !other.equals(name));
  }

  private Voter voter(String name) {
    return Objects.requireNonNull(voters.get(name));
  }
}
