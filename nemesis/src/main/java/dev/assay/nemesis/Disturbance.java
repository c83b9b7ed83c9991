package dev.assay.nemesis;

import static dev.assay.core.plan.Cue.ACTED;
import static dev.assay.core.plan.Cue.A_LEADER;
import static dev.assay.core.plan.Cue.EVENT;
import static dev.assay.core.plan.Cue.IDLE_CLIENTS;
import static dev.assay.core.plan.Cue.USUAL_MIX;
import static dev.assay.core.plan.Cue.percentOfElection;
import static dev.assay.core.plan.Cue.unansweredWrites;
import static dev.assay.core.plan.Cue.watch;
import static dev.assay.core.plan.Cue.writes;
import static dev.assay.core.plan.Role.ACTOR;
import static dev.assay.core.plan.Role.LEADER;
import static dev.assay.core.plan.Role.OTHER;
import static dev.assay.core.plan.Role.PEER;

import dev.assay.core.fault.FaultAction;
import dev.assay.core.plan.Cue;
import dev.assay.core.plan.Role;
import dev.assay.history.fault.FaultKind;
import dev.assay.nemesis.StretchBuilder.Way;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/**
 * Disturbs an operation of several steps, such as an election, a join or the installation of a
 * snapshot. A first fault stops the operation at one of its events. The cluster then changes in an
 * <em>interlude</em>, so that the operation resumes with messages and state that are out of date.
 *
 * <p>A client's wait for a lock, its hold and its release are such operations too. Their timeout is
 * the lease, which then takes the place of the election time in all waits.
 */
final class Disturbance extends Moves {
  /** Only these faults of clients let a lease expire, so they count twice. */
  private static final List<FaultKind> EXPIRING =
      List.of(FaultKind.CLIENT_CUT, FaultKind.CLIENT_PAUSE, FaultKind.CLIENT_KILL);

  private final Walks.Server server;
  private final boolean exact;
  private final ClientFaultDraws clients;

  /** What stops the operation. */
  private enum Stop {
    /** Its next message is late, while the nodes run. */
    MESSAGE,
    /** One of its nodes is cut off, paused or down. */
    NODE,
    DEVIATION,
    /** A fault hits a client. */
    CLIENT,
    /** Nothing, so the interlude overlaps with it. */
    NONE
  }

  /** What happens before it resumes. */
  private enum Interlude {
    BRIEF,
    /** The nodes' timeouts expire, and they repeat their requests. */
    TIMEOUT,
    /** The others acknowledge writes. */
    WRITES,
    /** The leader is removed, and the operation resumes in the election or after it. */
    FAILOVER,
    /** The leader leaves until it is deposed, and returns. It may then lead again. */
    ROUND_TRIP,
    CRASH,
    ACTIONS,
    /** About one lease passes. */
    LEASE,
    /** No node answers a client for about one lease. */
    OUTAGE,
    /** The leader is removed for about one lease, or for an election and a lease. */
    HANDOVER,
    /** The nodes restart in turn. */
    RESTARTS,
    /** A fault hits a client, which may be the same one. */
    CLIENT,
    /** Any other fault of the server. */
    OTHER
  }

  Disturbance(StretchBuilder steps, Walks walks, RandomGenerator random) {
    this(steps, walks, new ClientFaultDraws(0, false), random);
  }

  Disturbance(StretchBuilder steps, Walks walks, ClientFaultDraws clients, RandomGenerator random) {
    super(steps, random);
    this.clients = clients;
    this.server = walks.server();
    this.exact = walks.exact();
  }

  /**
   * Disturbs an operation at the moment that has just been awaited, and heals all its own faults.
   *
   * @param subject the node that the operation is about
   * @param earlier the faults that have set it off, which are healed too
   */
  void at(Role subject, List<Integer> earlier) {
    steps.await(IDLE_CLIENTS);
    Stop stop =
        exact
            ? any(Stop.MESSAGE, Stop.NODE, Stop.MESSAGE, Stop.NODE, Stop.DEVIATION, Stop.NONE)
            : any(Stop.NODE, Stop.NONE);
    List<Integer> stopping = stop(stop, subject);
    // A node that was out then stands in for the one that is stopped.
    steps.heal(random.nextInt(4) > 0 ? earlier : List.of());
    List<Integer> left = interlude(someInterlude(stop), true);
    steps.heal(stopping);
    if (!left.isEmpty()) {
      steps.await(percentOfElection(10), A_LEADER, writes(1));
    }
    steps.heal(left);
    steps.heal(earlier);
  }

  /**
   * Disturbs what the clients are doing with their leases, with one fault or a pair. It writes no
   * step if the run allows none of the faults that it draws.
   *
   * @param keepsData if not, a node restarts only while all others serve
   */
  void ofLease(boolean keepsData) {
    Stop stop =
        any(
            Stop.CLIENT,
            Stop.CLIENT,
            Stop.CLIENT,
            Stop.NONE,
            Stop.NONE,
            keepsData ? Stop.NODE : Stop.NONE);
    List<Integer> stopping = stop(stop, any(server.all()));
    steps.await(percentOfElection(stopping.isEmpty() ? 0 : any(0, 0, random.nextInt(60))));
    List<Integer> left = interlude(leaseInterlude(stop, keepsData), keepsData);
    boolean nested = random.nextBoolean();
    steps.heal(nested ? left : stopping);
    steps.await(percentOfElection(left.isEmpty() ? 0 : any(0, random.nextInt(60))));
    steps.heal(nested ? stopping : left);
  }

  /** A fault that has stopped the operation stays alone in a third of the draws. */
  private Interlude leaseInterlude(Stop stop, boolean keepsData) {
    List<Interlude> possible = new ArrayList<>();
    if (!outageKinds(keepsData).isEmpty()) {
      possible.addAll(Collections.nCopies(server.nodes() > 1 ? 1 : 2, Interlude.OUTAGE));
    }
    if (stop != Stop.NODE && steps.canRemoveAny(Way.KILL)) {
      possible.add(Interlude.RESTARTS);
    }
    if (stop != Stop.NODE && !steps.allowed(kind -> !kind.hitsClient()).isEmpty()) {
      possible.add(Interlude.OTHER);
    }
    if (keepsData && server.nodes() > 1 && Stream.of(Way.values()).anyMatch(steps::can)) {
      possible.addAll(List.of(Interlude.HANDOVER, Interlude.HANDOVER));
    }
    if (stop == Stop.NONE && steps.canAct()) {
      possible.add(Interlude.ACTIONS);
    }
    if (stop != Stop.NONE) {
      possible.addAll(Collections.nCopies(Math.max(1, possible.size() / 3), Interlude.CLIENT));
    }
    boolean alone = possible.isEmpty() || (stop != Stop.NONE && random.nextInt(3) == 0);
    return alone ? Interlude.LEASE : any(possible);
  }

  private void awaitLease() {
    steps.await(percentOfElection(ClientFaultDraws.percentOfLease(random)));
  }

  private List<Integer> hitClient() {
    List<FaultKind> kinds = new ArrayList<>(steps.allowed(FaultKind::hitsClient));
    kinds.addAll(steps.allowed(EXPIRING::contains));
    if (kinds.isEmpty()) {
      return List.of();
    }
    FaultKind kind = any(kinds);
    Map<String, Object> figures = new TreeMap<>(clients.figures(kind, random));
    if (kind == FaultKind.CLIENT_LOST_REPLY) {
      // A library needs several requests for one operation, and any of them may be the weak one.
      figures.put(FaultAction.SPARE, any(0L, 0L, 1L, 1L, 2L, 3L));
    }
    List<Integer> fault = steps.hitClient(kind, clients.role(kind, random), figures);
    steps.heal(ClientFaultDraws.isInstant(kind) ? fault : List.of());
    return fault;
  }

  private List<Integer> outage(boolean keepsData) {
    return steps.inject(any(outageKinds(keepsData)), server.all(), Map.of());
  }

  private List<FaultKind> outageKinds(boolean keepsData) {
    return steps.allowed(kind ->
        kind == FaultKind.PAUSE
            || kind == FaultKind.ISOLATE_CLIENTS
            || (keepsData && kind == FaultKind.KILL));
  }

  /**
   * The successor begins to count a lease only when it is elected. The old leader may therefore
   * stay away for much longer than a lease.
   */
  private List<Integer> handover() {
    Way way = steps.prefer(any(Way.CUT, Way.CUT, Way.PAUSE, Way.KILL));
    FaultKind ofLeader = way.kinds.getFirst();
    List<Integer> out =
        steps.can(ofLeader)
            ? steps.inject(ofLeader, List.of(LEADER), Map.of())
            : steps.remove(way, LEADER);
    steps.await(percentOfElection(any(0, random.nextInt(100, 300))));
    return lasting(out);
  }

  private void restarts() {
    List<Role> order = new ArrayList<>(server.all());
    Collections.shuffle(order, Random.from(random));
    for (Role each : order) {
      steps.heal(steps.remove(Way.KILL, each));
      steps.await(percentOfElection(any(0, random.nextInt(30))));
    }
  }

  /** A fault of clocks often hits all nodes, so that it reaches the one that counts the leases. */
  private List<Integer> otherFault() {
    List<FaultKind> kinds = steps.allowed(kind -> !kind.hitsClient());
    FaultKind kind = ClientFaultDraws.ofServer(kinds, it -> it, random);
    boolean all = kind.track() == FaultKind.Track.CLOCK && random.nextBoolean();
    return steps.inject(kind, all ? server.all() : List.of(any(server.all())), Map.of());
  }

  private List<Integer> lasting(List<Integer> faults) {
    awaitLease();
    return faults;
  }

  private List<Integer> stop(Stop stop, Role subject) {
    return switch (stop) {
      case CLIENT -> hitClient();
      case NONE -> List.of();
      case NODE ->
          steps.takeOut(
              any(Way.CUT, Way.CUT, Way.CUT, Way.PAUSE, Way.KILL, Way.POWER),
              List.of(exact ? any(subject, subject, ACTOR, PEER) : subject));
      case MESSAGE ->
          steps.can(FaultKind.PARTITION_ONEWAY)
              ? begin(Deviation.ofMessages())
              : stop(Stop.NODE, subject);
      case DEVIATION -> begin(Deviation.possible(steps));
    };
  }

  private List<Integer> begin(List<Deviation> deviations) {
    return any(deviations).begin(steps, server.datagrams(), random);
  }

  private Interlude someInterlude(Stop stop) {
    List<Interlude> possible = new ArrayList<>(List.of(Interlude.FAILOVER, Interlude.ROUND_TRIP));
    if (stop != Stop.NONE) {
      possible.addAll(List.of(Interlude.BRIEF, Interlude.TIMEOUT, Interlude.WRITES));
    }
    if (steps.canRemoveAny(steps.crash(true))) {
      possible.add(Interlude.CRASH);
    }
    if (steps.canAct()) {
      possible.add(Interlude.ACTIONS);
    }
    return any(possible);
  }

  /** Returns the faults that last until the operation has resumed. */
  private List<Integer> interlude(Interlude interlude, boolean keepsData) {
    switch (interlude) {
      case LEASE -> awaitLease();
      case RESTARTS -> restarts();
      case OUTAGE -> {
        return lasting(outage(keepsData));
      }
      case HANDOVER -> {
        return handover();
      }
      case CLIENT -> {
        return lasting(hitClient());
      }
      case OTHER -> {
        return lasting(otherFault());
      }
      case BRIEF ->
          steps.await(
              any(IDLE_CLIENTS, USUAL_MIX, unansweredWrites(2)),
              percentOfElection(any(2, 20)),
              IDLE_CLIENTS);
      case TIMEOUT -> steps.await(Cue.RESENT_WRITE, percentOfElection(any(120, 300)));
      case WRITES -> steps.await(Cue.RESENT_WRITE, A_LEADER, writes(any(1, 2, 4)));
      case FAILOVER -> {
        return failover();
      }
      case ROUND_TRIP -> roundTrip();
      case CRASH -> crash();
      case ACTIONS -> actions();
    }
    return List.of();
  }

  private List<Integer> failover() {
    steps.await(any(List.of(), List.of(unansweredWrites(2)), List.of(A_LEADER, writes(2))));
    List<Integer> out = takeOutLeader();
    if (exact && random.nextBoolean()) {
      steps.await(watch(1 + random.nextInt(Occasion.EVENTS / 2)), percentOfElection(150), EVENT);
    } else {
      // Only a write that the new leader has acknowledged can be lost by the late operation.
      steps.await(percentOfElection(any(5, 120)), A_LEADER, writes(1));
    }
    return out;
  }

  private void roundTrip() {
    for (int trips = any(1, 2); trips > 0; trips--) {
      List<Integer> out = steps.takeOut(Way.CUT, List.of(LEADER));
      steps.await(percentOfElection(any(150, 250)), any(IDLE_CLIENTS, Cue.RESENT_WRITE));
      steps.heal(out);
      steps.await(percentOfElection(any(10, 120)), A_LEADER);
    }
  }

  /** The second crash comes while the node catches up after the first. */
  private void crash() {
    List<Role> victims = any(List.of(LEADER), List.of(exact ? ACTOR : Role.F1), server.all());
    for (int crashes = any(1, 1, 2); crashes > 0; crashes--) {
      steps.heal(steps.remove(steps.crash(random.nextBoolean()), victims));
      steps.await(Cue.messages(1 + random.nextInt(Occasion.EVENTS / 2)));
    }
  }

  /** One action is repeated, because most must finish before they can matter again. */
  private void actions() {
    String action = steps.someAction();
    Role role = exact ? any(LEADER, LEADER, ACTOR, PEER) : LEADER;
    for (int times = any(1, 2, 3); times > 0; times--) {
      steps.act(action, role);
      steps.await(ACTED, percentOfElection(5), A_LEADER);
    }
  }

  private List<Integer> takeOutLeader() {
    return steps.takeOut(any(Way.CUT, Way.CUT, Way.PAUSE, Way.KILL), List.of(LEADER));
  }
}
