package dev.assay.nemesis;

import dev.assay.core.fault.FaultAction;
import dev.assay.core.fault.Traffic;
import dev.assay.core.plan.ClientRole;
import dev.assay.core.plan.Condition;
import dev.assay.core.plan.Cue;
import dev.assay.core.plan.Fault;
import dev.assay.core.plan.FaultTarget;
import dev.assay.core.plan.PlanCodec;
import dev.assay.core.plan.Role;
import dev.assay.core.plan.Step;
import dev.assay.core.plan.Stretch;
import dev.assay.history.fault.ActionNames;
import dev.assay.history.fault.FaultKind;
import dev.assay.history.fault.Parameters;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/**
 * Writes the steps of one stretch. A step is left out if the run allows no kind of fault for it;
 * its cues then precede the next step. Methods that inject return the faults' ids, for {@link
 * #heal}.
 */
final class StretchBuilder {
  /** The waits for nothing, which are left out. */
  private static final List<Cue> EMPTY =
      List.of(Cue.percentOfElection(0), Cue.unansweredWrites(0), Cue.ballast(0));

  /** Where that is allowed, one in this many crashes of a single node also empties its disk. */
  private static final int WIPED = 4;

  private final long number;
  private final List<String> kinds;
  private final RandomGenerator random;
  private final List<Step> steps = new ArrayList<>();
  private final List<Condition> cues = new ArrayList<>();
  private final Map<Integer, Fault> active = new LinkedHashMap<>();
  private int faults;

  /** The percentage of waits that a maintenance action precedes. */
  private int acting;

  /**
   * A way to take nodes out of service, with the kinds that do so to the leader and to any node.
   */
  @SuppressWarnings("ImmutableEnumChecker") // The lists are unmodifiable.
  enum Way {
    CUT(FaultKind.PARTITION_LEADER, FaultKind.PARTITION_ONE, FaultKind.PARTITION),
    PAUSE(FaultKind.PAUSE_LEADER, FaultKind.PAUSE),
    KILL(FaultKind.KILL_LEADER, FaultKind.KILL, FaultKind.RESTART),
    POWER(FaultKind.POWER_LOSS);

    final List<FaultKind> kinds;

    Way(FaultKind... kinds) {
      this.kinds = List.of(kinds);
    }
  }

  StretchBuilder(long number, List<String> kinds, RandomGenerator random) {
    this.number = number;
    this.kinds = kinds;
    this.random = random;
  }

  boolean can(FaultKind kind) {
    return kinds.contains(kind.word());
  }

  /** The allowed kinds that pass a test. */
  List<FaultKind> allowed(Predicate<FaultKind> test) {
    return Stream.of(FaultKind.values()).filter(this::can).filter(test).toList();
  }

  List<Integer> hitClient(FaultKind kind, ClientRole role, Map<String, Object> parameters) {
    return inject(kind, new FaultTarget.OfClients(role), parameters);
  }

  boolean can(Way way) {
    return way.kinds.stream().anyMatch(this::can);
  }

  /** The first of these ways that is allowed, or else any. */
  Way prefer(Way... wanted) {
    return Stream.concat(Stream.of(wanted), Stream.of(Way.values()))
        .filter(this::can)
        .findFirst()
        .orElseThrow();
  }

  /** The next step waits for these, in this order. */
  void await(Cue... more) {
    await(List.of(more));
  }

  void await(List<Cue> more) {
    if (acting > 0 && !EMPTY.containsAll(more) && random.nextInt(100) < acting) {
      act(List.of(Role.LEADER, Role.F1, Role.F2).get(random.nextInt(3)));
    }
    more.stream().filter(cue -> !EMPTY.contains(cue)).forEach(cues::add);
  }

  /** Whether nothing has been awaited since the last step. */
  boolean hasJustActed() {
    return cues.isEmpty();
  }

  boolean canAct() {
    return !ActionNames.among(kinds).isEmpty();
  }

  /**
   * Gives half of the stretches maintenance actions between their further steps. The others can
   * reach their aim, which an action that moves the leadership would spoil.
   */
  void actNowAndThen() {
    actBeforeWaits(canAct() ? 25 * Math.max(0, random.nextInt(4) - 1) : 0);
  }

  /** Begins a maintenance action before this percentage of the further waits, if there is any. */
  void actBeforeWaits(int percent) {
    acting = canAct() ? percent : 0;
  }

  /**
   * Begins one of the allowed maintenance actions, if there is any. The next step does not wait.
   */
  void act(Role role) {
    if (canAct()) {
      act(someAction(), role);
    }
  }

  void act(String kind, Role role) {
    var _ =
        add(
            kind,
            new FaultTarget.Current(List.of(role), List.of()),
            Map.of(ActionNames.CHOICE, (long) random.nextInt(ActionNames.CHOICES)));
  }

  /** The run must allow an action. */
  String someAction() {
    List<String> actions = ActionNames.among(kinds);
    return actions.get(random.nextInt(actions.size()));
  }

  List<Integer> remove(Way way, Role role) {
    return remove(way, List.of(role));
  }

  List<Integer> remove(Way way, List<Role> roles) {
    List<FaultKind> fitting = fitting(way, roles);
    boolean crash = (way == Way.KILL || way == Way.POWER) && roles.size() == 1;
    if (crash && can(FaultKind.DISK_WIPE) && random.nextInt(WIPED) == 0) {
      return inject(FaultKind.DISK_WIPE, roles, Map.of());
    }
    return fitting.isEmpty() || roles.isEmpty()
        ? List.of()
        : inject(
            fitting.get(random.nextInt(fitting.size())),
            roles,
            way == Way.POWER ? Map.of(FaultAction.SUDDEN, true) : Map.of());
  }

  /** Like {@link #prefer}, but passes over the ways whose allowed kinds hit only the leader. */
  Way prefer(Way wanted, List<Role> roles) {
    return Stream.concat(Stream.of(wanted), Stream.of(Way.values()))
        .filter(way -> !fitting(way, roles).isEmpty())
        .findFirst()
        .orElse(wanted);
  }

  /** Removes nodes in the wanted way, or else in any that is allowed for them. */
  List<Integer> takeOut(Way wanted, List<Role> roles) {
    return remove(prefer(wanted, roles), roles);
  }

  /** Whether some way can remove any node, and not only the leader. */
  boolean canRemoveAny() {
    return Stream.of(Way.values()).anyMatch(this::canRemoveAny);
  }

  /** Whether this way can remove any node, and not only the leader. */
  boolean canRemoveAny(Way way) {
    return !fitting(way, List.of(Role.F1)).isEmpty();
  }

  /** A power loss or a kill, as wanted, or else the other. It may be that neither is allowed. */
  Way crash(boolean power) {
    return can(Way.POWER) && (power || !canRemoveAny(Way.KILL)) ? Way.POWER : Way.KILL;
  }

  private List<FaultKind> fitting(Way way, List<Role> roles) {
    return way.kinds.stream()
        .filter(this::can)
        .filter(kind -> !kind.hitsLeader() || roles.equals(List.of(Role.LEADER)))
        .toList();
  }

  /** Holds the messages to a node: those of these peers, or of all if there are none. */
  List<Integer> holdIncoming(Role role, Role... peers) {
    return hold(new FaultTarget.Current(List.of(role), List.of(peers)), true, Map.of());
  }

  List<Integer> holdOutgoing(Role role) {
    return hold(new FaultTarget.Current(List.of(role), List.of()), false, Map.of());
  }

  /** Holds one direction of the next active connection between the leader and a peer. */
  List<Integer> holdConnection(boolean toLeader, Role peer) {
    var link = new FaultTarget.Current(List.of(Role.LEADER), List.of(peer));
    return hold(link, toLeader, Map.of(Traffic.OVERTAKE, true));
  }

  /** Holds only the next active connection from a peer to a node. */
  List<Integer> holdConnection(Role to, Role from) {
    return hold(
        new FaultTarget.Current(List.of(to), List.of(from)), true, Map.of(Traffic.OVERTAKE, true));
  }

  /** Drops the datagrams from a peer to a node. */
  List<Integer> dropIncoming(Role to, Role from) {
    return hold(
        new FaultTarget.Current(List.of(to), List.of(from)), true, Map.of(Traffic.HOLD, false));
  }

  /** Drops the datagrams to a node, or those from it. */
  List<Integer> dropOneWay(Role role, boolean inbound) {
    return hold(
        new FaultTarget.Current(List.of(role), List.of()), inbound, Map.of(Traffic.HOLD, false));
  }

  /** Cuts a node off, and drops its datagrams. */
  List<Integer> dropAll(Role role) {
    return can(FaultKind.PARTITION_ONE)
        ? inject(FaultKind.PARTITION_ONE, List.of(role), Map.of(Traffic.HOLD, false))
        : remove(Way.CUT, role);
  }

  /**
   * Breaks the connections between a node and these peers, which loses the data that they hold.
   * Without peers, it breaks those of the clients too. A later connection would miss the moment.
   */
  List<Integer> reset(Role role, List<Role> peers) {
    return inject(
        FaultKind.RESET,
        new FaultTarget.Current(List.of(role), peers),
        Map.of(FaultAction.WAIT_MILLIS, 20L));
  }

  /** Asks a node to remove a member, and later to add it again. */
  List<Integer> change(Role member, Role asked, Map<String, Object> parameters) {
    return inject(
        FaultKind.MEMBERSHIP, new FaultTarget.Current(List.of(member), List.of(asked)), parameters);
  }

  /** The next connection that carries data between two nodes dies silently. */
  List<Integer> sever(Role one, Role other) {
    return inject(
        FaultKind.DEAD_CONNECTION,
        new FaultTarget.Current(List.of(one), List.of(other)),
        Map.of(FaultAction.WAIT_MILLIS, 300L));
  }

  private List<Integer> hold(FaultTarget target, boolean inbound, Map<String, Object> more) {
    Map<String, Object> parameters = new TreeMap<>(more);
    parameters.put(Parameters.INBOUND, inbound);
    return inject(FaultKind.PARTITION_ONEWAY, target, parameters);
  }

  /** A fault whose proof waits for the server to meet it. A stretch has little time for that. */
  List<Integer> weaken(FaultKind kind, List<Role> roles, Map<String, Object> more) {
    Map<String, Object> parameters = new TreeMap<>(more);
    parameters.put(FaultAction.WAIT_MILLIS, 300L);
    return inject(kind, roles, parameters);
  }

  List<Integer> inject(FaultKind kind, List<Role> roles, Map<String, Object> parameters) {
    return inject(kind, new FaultTarget.Current(roles, List.of()), parameters);
  }

  private List<Integer> inject(FaultKind kind, FaultTarget target, Map<String, Object> more) {
    if (!can(kind)) {
      return List.of();
    }
    Map<String, Object> parameters = new TreeMap<>(more);
    if (kind.cutsPeers()) {
      parameters.putIfAbsent(Traffic.HOLD, true);
      parameters.remove(Traffic.HOLD, false);
    }
    return add(kind.word(), target, parameters);
  }

  private List<Integer> add(String kind, FaultTarget target, Map<String, Object> parameters) {
    var origin = new Fault.InStretch(number, PlanCodec.STEP_NANOS);
    var fault = new Fault(faults, kind, target, parameters, origin);
    steps.add(PlanCodec.begin(dueCues(), fault, List.of()));
    active.put(faults, fault);
    return List.of(faults++);
  }

  /** Heals those of the faults that are still active. */
  void heal(List<Integer> ids) {
    for (int id : ids) {
      Fault fault = active.remove(id);
      if (fault != null) {
        steps.add(PlanCodec.end(dueCues(), fault, List.of()));
      }
    }
  }

  private List<Condition> dueCues() {
    List<Condition> due = List.copyOf(cues);
    cues.clear();
    return due;
  }

  boolean isEmpty() {
    return steps.isEmpty();
  }

  /** Heals the remaining faults, newest first. */
  Stretch build() {
    heal(List.copyOf(active.keySet()).reversed());
    return new Stretch(number, steps);
  }
}
