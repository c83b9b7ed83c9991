package dev.assay.nemesis;

import dev.assay.checker.fault.FaultKind;
import dev.assay.checker.fault.FaultKind.Track;
import dev.assay.checker.fault.Parameters;
import dev.assay.core.fault.PlannedFault;
import dev.assay.core.run.FaultPolicy;
import dev.assay.core.run.Seed;
import dev.assay.core.run.TimeRange;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/**
 * Draws the plan of faults. First every kind is begun once, a loss of the leader first, at even
 * distances; then kinds, distances and durations are random. Faults of one track do not overlap;
 * those of different tracks do a little. If the policy gives times, no faults overlap.
 *
 * <p>On virtual time the first round takes a third of the plan, however many kinds there are. On a
 * real cluster a fault takes time to begin, to be proven and to heal, and clients need some between
 * two faults: there each of many kinds has its turn, and {@link #turns} says how many there are.
 */
public final class Schedule {
  private static final double SECOND = 1e9;

  /** Runs that are shorter than this get faults that are shorter in proportion. */
  private static final double FULL_LENGTH = 20 * SECOND;

  private static final double LEAST_DURATION = SECOND;
  private static final double MOST_DURATION = 5 * SECOND;
  private static final double LEAST_DISTANCE = SECOND;
  private static final double MOST_DISTANCE = 3 * SECOND;

  /** A fault that would be shorter is not planned. */
  private static final double LEAST_REST = 0.5 * SECOND;

  /** Between two faults of one track: healing takes a moment. */
  private static final double TRACK_DISTANCE = 0.1 * SECOND;

  /** So much of the end is for the core, when it is asked for. */
  private static final double CORE_SPAN = 12 * SECOND;

  /** A fault that waits for a moment begins to wait right when the one before it is healed. */
  private static final double AT_ONCE = 1e6;

  /** After the first third, one of so many faults that may wait for a moment does. */
  private static final int TRIGGERED = 2;

  /** In the first round, a fault may last into the next one by so much of its share of time. */
  private static final double OVERLAP = 0.4;

  /** What a kind needs on a real cluster: a second or two of the fault, and as much for work. */
  private static final double TURN = 3.6 * SECOND;

  /** Kinds whose turns take more than this share of the time take turns; fewer need none. */
  private static final double CROWDED = 0.75;

  /** So much of its turn a fault lasts where turns are short. */
  private static final double PART_OF_TURN = 0.35;

  /** Where turns are short, one of so many faults lasts into the next one. */
  private static final int OVERLAPPING = 4;

  private final List<FaultKind> kinds;
  private final List<String> nodes;
  private final List<String> moments;
  private final Seed seed;
  private final RandomGenerator random;
  private final RandomGenerator triggers;
  private final double limit;
  private final double end;
  private final double scale;

  /** When every kind has been begun. */
  private final double firstRound;

  private final List<Draft> drafts = new ArrayList<>();

  /**
   * A fault without its parameters.
   *
   * @param trigger those of its trigger; empty when it has none
   */
  private record Draft(FaultKind kind, double at, double duration, Map<String, Object> trigger) {
    double end() {
      return at + duration;
    }

    /** Until then it may be in effect, when the moment that it waits for comes late. */
    double latestEnd() {
      return trigger.isEmpty() ? end() : end() + duration;
    }
  }

  private Schedule(
      List<FaultKind> kinds,
      List<String> nodes,
      List<String> moments,
      double limit,
      boolean inTurns,
      Seed seed) {
    this.kinds = kinds;
    this.nodes = nodes;
    this.moments = moments;
    this.seed = seed;
    this.triggers = seed.fork("triggers").random();
    this.random = seed.fork("times").random();
    this.limit = limit;
    this.end = end(limit);
    this.scale = scale(limit);
    double turns = kinds.size() * TURN * scale;
    boolean crowded = inTurns && turns > CROWDED * limit;
    this.firstRound = crowded ? Math.min(end, turns) : limit / 3;
  }

  private static double end(double limit) {
    return limit - Math.min(SECOND, limit / 20);
  }

  private static double scale(double limit) {
    return Math.min(1, limit / FULL_LENGTH);
  }

  /** How many kinds of fault a real cluster has time for, one at least. */
  static int turns(Duration timeLimit) {
    double limit = timeLimit.toNanos();
    return Math.max(1, (int) (end(limit) / (TURN * scale(limit))));
  }

  /**
   * The plan, in the order of time. It depends only on the arguments.
   *
   * @param kinds as {@link FaultKinds#expand} gives them; none gives an empty plan. If there are
   *     more than {@link Shortlist} leaves, all are still begun, closer to each other
   * @param nodes the nodes' names
   * @param timeLimit the length of the main phase; every fault ends before, unless the moment that
   *     it waits for comes late
   * @param moments what faults may wait for, as the cluster names it; empty for a real cluster
   * @param inTurns whether the plan is for a real cluster rather than for virtual time
   * @throws IllegalArgumentException if a kind is not known, or the time limit is not positive
   */
  public static List<PlannedFault> draw(
      List<String> kinds,
      List<String> nodes,
      Duration timeLimit,
      Seed seed,
      List<String> moments,
      boolean inTurns,
      FaultPolicy policy) {
    if (timeLimit.isNegative() || timeLimit.isZero() || nodes.isEmpty()) {
      throw new IllegalArgumentException("no plan for %s on nodes %s".formatted(timeLimit, nodes));
    }
    List<FaultKind> known =
        new ArrayList<>(kinds.stream().map(FaultKind::named).distinct().toList());
    Collections.sort(known);
    boolean core = known.remove(FaultKind.CORE);
    boolean ring = known.remove(FaultKind.RING_CHANGE);
    double limit = timeLimit.toNanos();
    double coreNanos = core ? Math.min(CORE_SPAN, limit / 2) : 0;
    List<PlannedFault> plan = new ArrayList<>();
    if (!known.isEmpty()) {
      double others = limit - coreNanos;
      plan.addAll(
          new Schedule(known, nodes, List.copyOf(moments), others, inTurns, seed).plan(policy));
    }
    if (ring) {
      plan =
          RingSchedule.beside(plan, nodes, (long) (limit - coreNanos), inTurns, seed.fork("ring"));
    }
    if (core) {
      Duration at = Duration.ofNanos((long) (limit - coreNanos * 0.95));
      Duration lasts = Duration.ofNanos((long) (coreNanos * 0.9));
      Duration deadline = Duration.ofNanos((long) (coreNanos * 0.8));
      plan.add(core(plan.size(), nodes, List.of(), at, lasts, deadline, seed.fork("core")));
    }
    return List.copyOf(plan);
  }

  /**
   * The fault {@code core}: all but a quorum is killed. Nothing else should be in effect then.
   *
   * @param id the fault's, unique in its plan
   * @param voters the nodes whose majority decides
   * @param observers the other nodes, which all stay up
   * @param at when it begins
   * @param deadline within this the quorum must make progress; less than it lasts
   */
  public static PlannedFault core(
      int id,
      List<String> voters,
      List<String> observers,
      Duration at,
      Duration lasts,
      Duration deadline,
      Seed seed) {
    if (lasts.compareTo(deadline) <= 0) {
      throw new IllegalArgumentException(
          "a core for %s, and %s to show".formatted(lasts, deadline));
    }
    Map<String, Object> parameters = Parameters.draw(FaultKind.CORE, voters, seed.random());
    parameters.computeIfPresent(
        Parameters.ORDER,
        (_, order) -> Stream.concat(((List<?>) order).stream(), observers.stream()).toList());
    parameters.put(Parameters.DEADLINE_MILLIS, deadline.toMillis());
    return new PlannedFault(id, FaultKind.CORE.word(), at.toNanos(), lasts.toNanos(), parameters);
  }

  private List<PlannedFault> plan(FaultPolicy policy) {
    if (policy.paced()) {
      drawPaced(policy);
    } else {
      drawFirstRound();
      drawRest();
    }
    drafts.sort(Comparator.comparingDouble(Draft::at));
    List<PlannedFault> plan = new ArrayList<>();
    for (int id = 0; id < drafts.size(); id++) {
      Draft draft = drafts.get(id);
      RandomGenerator dice = seed.fork("parameters").fork(id).random();
      plan.add(
          new PlannedFault(
              id,
              draft.kind().word(),
              (long) draft.at(),
              (long) draft.duration(),
              parameters(draft, dice, policy, id < kinds.size())));
    }
    return List.copyOf(plan);
  }

  private Map<String, Object> parameters(
      Draft draft, RandomGenerator dice, FaultPolicy policy, boolean first) {
    Map<String, Object> parameters = Parameters.draw(draft.kind(), nodes, dice);
    parameters.putAll(draft.trigger());
    if (policy.paced() && first) {
      // A cut that flaps outlasts no timeout, so the first one of each kind is steady.
      parameters.remove(Parameters.FLAP_MILLIS);
    }
    long minority = (nodes.size() - 1L) / 2;
    if (!policy.keepsData()
        && draft.kind().has(FaultKind.Trait.RESTARTS)
        && parameters.get(Parameters.SIZE) instanceof Long size
        && size > minority) {
      parameters.put(Parameters.SIZE, minority);
      parameters.remove(Parameters.EARLY);
    }
    return parameters;
  }

  /** One fault at a time. The first of each kind leaves the others room for their shortest turn. */
  private void drawPaced(FaultPolicy policy) {
    Deque<FaultKind> first = new ArrayDeque<>(firstOrder());
    double from = 0;
    for (FaultKind kind = first.poll();
        kind != null;
        kind = first.isEmpty() ? nextKind(kind).orElse(null) : first.poll()) {
      double spare = end - from - (first.size() + 1) * leastTurnMillis(policy) * 1e6;
      if (spare < 0) {
        return;
      }
      double at = from + within(policy.interval(), spare / 2);
      double duration = within(policy.duration(), spare / 2);
      drafts.add(new Draft(kind, at, duration, Map.of()));
      from = at + duration;
    }
  }

  /** Whole milliseconds of a range, in nanoseconds; at most {@code spare} above its lower end. */
  private double within(TimeRange range, double spare) {
    long width = Math.min(range.mostMillis() - range.leastMillis(), (long) (spare / 1e6));
    return (range.leastMillis() + random.nextLong(width + 1)) * 1e6;
  }

  static long leastTurnMillis(FaultPolicy policy) {
    return policy.duration().leastMillis() + policy.interval().leastMillis();
  }

  /** At most this much of the time limit is left to the core and to the calm at the end. */
  static long reservedMillis(List<String> kinds) {
    return (long) ((SECOND + (kinds.contains(FaultKind.CORE.word()) ? CORE_SPAN : 0)) / 1e6);
  }

  private void drawFirstRound() {
    List<FaultKind> order = firstOrder();
    double share = firstRound / order.size();
    double[] begins = new double[order.size()];
    for (int i = 0; i < begins.length; i++) {
      begins[i] = (i + uniform(0.1, 0.4)) * share;
    }
    for (int i = 0; i < begins.length; i++) {
      double room = end - begins[i];
      for (int later = i + 1; later < begins.length; later++) {
        if (order.get(later).track() == order.get(i).track()) {
          room = Math.min(room, begins[later] - begins[i] - Math.min(TRACK_DISTANCE, share / 5));
        }
      }
      double most = Math.min(room, Math.max(part() * share, LEAST_DURATION * scale));
      double duration = Math.min(duration(order.get(i)), most);
      drafts.add(new Draft(order.get(i), begins[i], duration, Map.of()));
    }
  }

  /** How much of its share of time a fault of the first round lasts at the most. */
  private double part() {
    boolean work = firstRound > limit / 3 && random.nextInt(OVERLAPPING) > 0;
    return work ? PART_OF_TURN : 1 + OVERLAP;
  }

  /** A loss of the leader first; then the tracks take turns, as far as they reach. */
  private List<FaultKind> firstOrder() {
    List<FaultKind> shuffled = new ArrayList<>(kinds);
    Collections.shuffle(shuffled, Random.from(random));
    Map<Track, List<FaultKind>> waiting = new EnumMap<>(Track.class);
    shuffled.forEach(
        kind -> waiting.computeIfAbsent(kind.track(), _ -> new ArrayList<>()).add(kind));
    List<FaultKind> order = new ArrayList<>();
    FaultKind first =
        shuffled.stream().filter(FaultKind::hitsLeader).findFirst().orElse(shuffled.getFirst());
    FaultKind last = first;
    waiting.values().forEach(list -> list.remove(first));
    order.add(first);
    while (order.size() < kinds.size()) {
      last = next(waiting, last.track());
      order.add(last);
    }
    return order;
  }

  /** From the other track that has most, or from the same one when it has more than that. */
  private static FaultKind next(Map<Track, List<FaultKind>> waiting, Track last) {
    List<FaultKind> own = waiting.getOrDefault(last, List.of());
    List<FaultKind> others = List.of();
    for (Map.Entry<Track, List<FaultKind>> each : waiting.entrySet()) {
      if (each.getKey() != last && each.getValue().size() > others.size()) {
        others = each.getValue();
      }
    }
    boolean stay = others.isEmpty() || own.size() > others.size() + 1;
    return (stay ? own : others).removeFirst();
  }

  private void drawRest() {
    Draft before = Collections.max(drafts, Comparator.comparingDouble(Draft::end));
    double from = Math.max(firstRound, before.end());
    while (true) {
      Optional<FaultKind> next = nextKind(before.kind());
      if (next.isEmpty()) {
        return;
      }
      FaultKind kind = next.get();
      boolean mayOverlap = kind.track() != before.kind().track();
      double back = mayOverlap ? uniform(0, 0.3) * before.duration() : 0;
      double at = from - back + uniform(LEAST_DISTANCE, MOST_DISTANCE) * scale;
      at = Math.max(at, trackFreeAt(kind.track()) + TRACK_DISTANCE * scale);
      Map<String, Object> trigger = trigger(kind);
      double room = end - at;
      if (!trigger.isEmpty()) {
        at = trackFreeAt(kind.track()) + AT_ONCE;
        room = (end - at) / 2;
      }
      double duration = Math.min(duration(kind), room);
      if (duration < LEAST_REST * scale) {
        return;
      }
      before = new Draft(kind, at, duration, trigger);
      drafts.add(before);
      from = Math.max(from, before.end());
    }
  }

  /** What the fault waits for; empty when it waits for nothing. */
  private Map<String, Object> trigger(FaultKind kind) {
    boolean triggered =
        !moments.isEmpty()
            && kind.has(FaultKind.Trait.TRIGGERED)
            && triggers.nextInt(TRIGGERED) == 0;
    return triggered ? Trigger.draw(moments, triggers) : Map.of();
  }

  /** Another one if there is one. Nodes are upgraded once only: there is no third version. */
  private Optional<FaultKind> nextKind(FaultKind before) {
    List<FaultKind> again = kinds.stream().filter(kind -> kind != FaultKind.UPGRADE).toList();
    List<FaultKind> others = again.stream().filter(kind -> kind != before).toList();
    List<FaultKind> choices = others.isEmpty() ? again : others;
    return choices.isEmpty()
        ? Optional.empty()
        : Optional.of(choices.get(random.nextInt(choices.size())));
  }

  private double trackFreeAt(Track track) {
    return drafts.stream()
        .filter(draft -> draft.kind().track() == track)
        .mapToDouble(Draft::latestEnd)
        .max()
        .orElse(0);
  }

  /** A restart is over when the node is back; the plan only leaves it a moment. */
  private double duration(FaultKind kind) {
    double most = kind == FaultKind.RESTART ? 2 * LEAST_DURATION : MOST_DURATION;
    return uniform(LEAST_DURATION, most) * scale;
  }

  private double uniform(double least, double most) {
    return least + random.nextDouble() * (most - least);
  }
}
