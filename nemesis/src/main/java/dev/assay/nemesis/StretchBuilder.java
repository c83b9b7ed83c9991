package dev.assay.nemesis;

import dev.assay.checker.fault.FaultKind;
import dev.assay.checker.fault.Parameters;
import dev.assay.core.fault.PlanStep;
import dev.assay.core.fault.PlannedFault;
import dev.assay.core.fault.Stretch;
import dev.assay.core.fault.Traffic;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/**
 * Writes the steps of one stretch. A step is left out if the run allows no kind of fault for it;
 * its cues then precede the next step. Methods that inject return the faults' ids, for {@link
 * #heal}.
 */
final class StretchBuilder {
  static final String LEADER = "leader";
  private static final long STEP_NANOS = 10_000_000;

  private final long number;
  private final List<String> kinds;
  private final RandomGenerator random;
  private final List<PlannedFault> faults = new ArrayList<>();
  private final List<String> cues = new ArrayList<>();
  private long clockNanos;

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

  boolean can(Way way) {
    return way.kinds.stream().anyMatch(this::can);
  }

  /** Adds cues, which are separated by spaces. */
  void cue(String texts) {
    Stream.of(texts.split(" ")).filter(text -> !text.isEmpty()).forEach(cues::add);
  }

  List<Integer> remove(Way way, String role) {
    return remove(way, List.of(role));
  }

  List<Integer> remove(Way way, List<String> roles) {
    List<FaultKind> fitting =
        way.kinds.stream()
            .filter(this::can)
            .filter(kind -> !kind.hitsLeader() || roles.equals(List.of(LEADER)))
            .toList();
    return fitting.isEmpty() || roles.isEmpty()
        ? List.of()
        : inject(
            fitting.get(random.nextInt(fitting.size())),
            roles,
            way == Way.POWER ? Map.of(PlanStep.SUDDEN, true) : Map.of());
  }

  /**
   * Holds a node's incoming or outgoing messages: those of these peers, or of all if there are
   * none.
   */
  List<Integer> hold(String role, boolean inbound, String... peers) {
    Map<String, Object> parameters = new TreeMap<>(Map.of(Parameters.INBOUND, inbound));
    if (peers.length > 0) {
      parameters.put(Stretch.PEERS, List.of(peers));
    }
    return inject(FaultKind.PARTITION_ONEWAY, List.of(role), parameters);
  }

  /** Holds one direction of the next active connection between the leader and a peer. */
  List<Integer> holdConnections(boolean inbound, String peer) {
    Map<String, Object> parameters = new TreeMap<>(Map.of(Parameters.INBOUND, inbound));
    parameters.put(Stretch.PEERS, List.of(peer));
    parameters.put(Traffic.OVERTAKE, true);
    return inject(FaultKind.PARTITION_ONEWAY, List.of(LEADER), parameters);
  }

  List<Integer> inject(FaultKind kind, List<String> roles, Map<String, Object> more) {
    if (!can(kind)) {
      return List.of();
    }
    Map<String, Object> parameters = new TreeMap<>(more);
    parameters.put(Parameters.STRETCH, number);
    parameters.put(PlanStep.ROLES, roles);
    if (kind.cutsPeers()) {
      parameters.put(Traffic.HOLD, true);
    }
    clockNanos += STEP_NANOS;
    faults.add(
        cued(
            new PlannedFault(faults.size(), kind.word(), clockNanos, 0, parameters),
            Stretch.AWAIT));
    return List.of(faults.size() - 1);
  }

  /** Heals those of the faults that are still active. */
  void heal(List<Integer> ids) {
    for (int id : ids) {
      PlannedFault fault = faults.get(id);
      if (fault.durationNanos() == 0) {
        clockNanos += STEP_NANOS;
        long lasts = clockNanos - fault.atNanos();
        faults.set(
            id,
            cued(
                new PlannedFault(id, fault.kind(), fault.atNanos(), lasts, fault.parameters()),
                Stretch.UNTIL));
      }
    }
  }

  private PlannedFault cued(PlannedFault fault, String parameter) {
    List<String> due = List.copyOf(cues);
    cues.clear();
    return due.isEmpty() ? fault : fault.with(parameter, due);
  }

  /** Heals the remaining faults, newest first. */
  Stretch build() {
    heal(faults.reversed().stream().map(PlannedFault::id).toList());
    return new Stretch(number, faults);
  }
}
