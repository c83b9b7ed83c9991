package dev.assay.nemesis;

import dev.assay.core.fault.PlannedFault;
import dev.assay.core.plan.Condition;
import dev.assay.core.plan.Fault;
import dev.assay.core.plan.Moment;
import dev.assay.core.plan.Plan;
import dev.assay.core.plan.PlanCodec;
import dev.assay.core.plan.Step;
import dev.assay.core.run.Arguments;
import dev.assay.core.run.FaultPolicy;
import dev.assay.core.run.RunSpec;
import dev.assay.core.run.Seed;
import dev.assay.core.run.TimeRange;
import dev.assay.core.spi.NodeGroups;
import dev.assay.history.fault.ActionNames;
import dev.assay.history.fault.FaultKind;
import dev.assay.history.fault.FaultKind.Track;
import dev.assay.history.fault.FaultKind.Trait;
import dev.assay.history.fault.Parameters;
import dev.assay.history.fault.QualifiedName;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Draws the fault plan. A first round starts every kind once, evenly spaced and beginning with a
 * loss of the leader; after that, kinds, gaps and durations are random. Faults on one track never
 * overlap, and those on different tracks overlap slightly. If the policy gives times, none overlap.
 *
 * <p>On virtual time the first round takes a third of the plan, however many kinds there are. On a
 * real cluster, injecting, proving and healing take time, and clients need time between faults, so
 * each of many kinds gets a fixed turn; {@link #turns} returns how many fit.
 */
public final class RandomPlan {
  private static final double SECOND = 1e9;

  /** Shorter runs get proportionally shorter faults. */
  private static final double FULL_LENGTH = 20 * SECOND;

  private static final double LEAST_DURATION = SECOND;
  private static final double MOST_DURATION = 5 * SECOND;
  private static final double LEAST_DISTANCE = SECOND;
  private static final double MOST_DISTANCE = 3 * SECOND;

  /** A fault that would be shorter is not planned. */
  private static final double LEAST_REST = 0.5 * SECOND;

  /** The gap between two faults on one track, to allow for healing. */
  private static final double TRACK_DISTANCE = 0.1 * SECOND;

  /** The time reserved at the end for the fault {@code core}, if it is requested. */
  private static final double CORE_SPAN = 12 * SECOND;

  /** A triggered fault starts waiting as soon as the previous one on its track is healed. */
  private static final double AT_ONCE = 1e6;

  /** After the first round, one in this many eligible faults waits for a trigger. */
  private static final int TRIGGERED = 2;

  private static final int MOST_TRIGGER_MICROS = 5_000;

  /** In the first round, a fault may overlap the next by this fraction of its share of time. */
  private static final double OVERLAP = 0.4;

  /** The time per kind on a real cluster: a second or two of fault, and as much for clients. */
  private static final double TURN = 3.6 * SECOND;

  /** Fixed turns are used only if they add up to more than this fraction of the time limit. */
  private static final double CROWDED = 0.75;

  /** The fraction of its turn that a fault lasts when turns are short. */
  private static final double PART_OF_TURN = 0.35;

  /** When turns are short, one in this many faults overlaps the next. */
  private static final int OVERLAPPING = 4;

  /** The length of a power loss that leaves no quorum, on a real cluster. */
  private static final long BLACKOUT_NANOS = 200_000_000;

  private final List<Kind> kinds;
  private final NodeGroups groups;
  private final List<String> moments;
  private final Seed seed;
  private final RandomGenerator random;
  private final RandomGenerator triggers;
  private final double limit;
  private final double end;
  private final double scale;

  /** The time by which every kind has started. */
  private final double firstRound;

  private final List<Draft> drafts = new ArrayList<>();

  /** A kind of fault in one group of nodes. All groups share the tracks. */
  private record Kind(FaultKind definition, QualifiedName name) {
    static Kind named(String word) {
      return new Kind(FaultKind.named(word), QualifiedName.parse(word));
    }

    Track track() {
      return definition.track();
    }

    boolean has(Trait trait) {
      return definition.has(trait);
    }

    boolean hitsMainLeader() {
      return definition.hitsLeader() && name.group().isEmpty();
    }
  }

  /** A fault without parameters; {@code trigger} is null if it has none. */
  private record Draft(Kind kind, double at, double duration, @Nullable Trigger trigger) {
    double end() {
      return at + duration;
    }

    /** The latest time at which the fault may be in effect, if its trigger fires late. */
    double latestEnd() {
      return trigger == null ? end() : end() + duration;
    }
  }

  private record Trigger(String moment, long delayNanos, boolean hitsNode) {}

  private RandomPlan(
      List<Kind> kinds,
      NodeGroups groups,
      List<String> moments,
      double limit,
      boolean inTurns,
      Seed seed) {
    this.kinds = kinds;
    this.groups = groups;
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

  /** How many kinds of fault a real cluster has time for; at least one. */
  static int turns(Duration timeLimit) {
    double limit = timeLimit.toNanos();
    return Math.max(1, (int) (end(limit) / (TURN * scale(limit))));
  }

  /**
   * The plan, in time order. It depends only on the arguments.
   *
   * @param kinds as returned by {@link FaultKinds#expand}; none gives an empty plan. If there are
   *     more than {@link Shortlist} would keep, all still start, closer together
   * @param timeLimit the length of the main phase; every fault ends within it, unless its trigger
   *     fires late
   * @param moments the protocol moments that can trigger faults; empty for a real cluster
   * @param inTurns whether the plan is for a real cluster rather than for virtual time
   * @throws IllegalArgumentException if a kind is unknown, or the time limit is not positive
   */
  public static List<PlannedFault> draw(
      List<String> kinds,
      NodeGroups groups,
      Duration timeLimit,
      Seed seed,
      List<String> moments,
      boolean inTurns,
      FaultPolicy policy) {
    List<String> nodes = groups.main();
    Arguments.refuse(
        !timeLimit.isPositive() || nodes.isEmpty(),
        "a fault plan needs a positive time limit (got %d ms) and at least one node (got %s)"
            .formatted(timeLimit.toMillis(), nodes));
    List<Kind> known = sorted(kinds);
    boolean core = known.removeIf(kind -> kind.definition() == FaultKind.CORE);
    boolean ring = known.removeIf(kind -> kind.definition() == FaultKind.RING_CHANGE);
    known.removeIf(kind -> kind.definition() == FaultKind.ACTION || kind.has(Trait.ONCE));
    var upgrade = new UpgradePlan(kinds, groups, policy, seed.fork("roll"));
    double limit = timeLimit.toNanos();
    double coreNanos = core ? Math.min(CORE_SPAN, limit / 2) : 0;
    List<PlannedFault> plan = new ArrayList<>();
    if (!known.isEmpty()) {
      double others = limit - coreNanos - upgrade.reservedNanos();
      plan.addAll(
          new RandomPlan(known, groups, List.copyOf(moments), others, inTurns, seed).plan(policy));
    }
    plan.replaceAll(fault -> inTurns && !policy.paced() ? withoutIdleOutage(fault) : fault);
    plan = upgrade.beside(plan, (long) (limit - coreNanos));
    if (ring) {
      plan = RingPlan.beside(plan, nodes, (long) (limit - coreNanos), inTurns, seed.fork("ring"));
    }
    if (!ActionNames.among(kinds).isEmpty()) {
      var actions = new ActionPlan(ActionNames.among(kinds), nodes, seed.fork("actions"));
      plan = actions.beside(plan, (long) end(limit - coreNanos), policy);
    }
    if (core) {
      plan.add(lastCore(plan.size(), nodes, limit, coreNanos, seed.fork("core")));
    }
    return List.copyOf(plan);
  }

  private static List<Kind> sorted(List<String> kinds) {
    List<Kind> known = new ArrayList<>(kinds.stream().map(Kind::named).distinct().toList());
    known.sort(Comparator.comparing(Kind::definition).thenComparing(kind -> kind.name().group()));
    return known;
  }

  private static PlannedFault lastCore(
      int id, List<String> nodes, double limit, double span, Seed seed) {
    Duration at = Duration.ofNanos((long) (limit - span * 0.95));
    Duration lasts = Duration.ofNanos((long) (span * 0.9));
    return core(id, nodes, List.of(), at, lasts, Duration.ofNanos((long) (span * 0.8)), seed);
  }

  /** Nothing can happen while a majority has no power, so that time goes to the clients. */
  private static PlannedFault withoutIdleOutage(PlannedFault fault) {
    long down = fault.figure(Parameters.SIZE, 1) - fault.figure(Parameters.EARLY, 0);
    return FaultKind.named(fault.kind()) == FaultKind.POWER_LOSS
            && 2 * down >= fault.texts(Parameters.ORDER).size()
        ? new PlannedFault(
            fault.id(),
            fault.kind(),
            fault.atNanos(),
            Math.min(fault.durationNanos(), BLACKOUT_NANOS),
            fault.parameters())
        : fault;
  }

  /**
   * The fault {@code core}, which kills all voters but a quorum; observers stay up. No other fault
   * should be in effect meanwhile. The quorum must make progress within {@code deadline}, which
   * must be shorter than {@code lasts}. The {@code id} must be unique in the plan.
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
          "the fault 'core' lasts %d ms, but must last longer than its deadline of %d ms"
              .formatted(lasts.toMillis(), deadline.toMillis()));
    }
    Map<String, Object> parameters = Parameters.draw(FaultKind.CORE, voters, seed.random());
    parameters.computeIfPresent(
        Parameters.ORDER,
        (_, order) -> Stream.concat(((List<?>) order).stream(), observers.stream()).toList());
    parameters.put(Parameters.DEADLINE_MILLIS, deadline.toMillis());
    return new PlannedFault(id, FaultKind.CORE.word(), at.toNanos(), lasts.toNanos(), parameters);
  }

  /**
   * Aims all file damage in the main group at the same minority, for a server on which it adds up.
   */
  public static List<PlannedFault> damagingOneMinority(List<PlannedFault> plan) {
    List<String> kinds = FaultKind.words(List.of(FaultKind.BIT_FLIP, FaultKind.TRUNCATE));
    List<String> order =
        plan.stream()
            .filter(fault -> kinds.contains(fault.kind()))
            .findFirst()
            .map(fault -> fault.texts(Parameters.ORDER))
            .orElse(List.of());
    return plan.stream()
        .map(fault ->
            kinds.contains(fault.kind())
                ? fault
                    .with(Parameters.ORDER, order)
                    .with(Parameters.SIZE, Math.max(1, (order.size() - 1L) / 2))
                : fault)
        .toList();
  }

  /** Sorts faults by their start and numbers them in that order. */
  public static List<PlannedFault> numbered(List<PlannedFault> faults) {
    List<PlannedFault> plan = new ArrayList<>(faults);
    plan.sort(Comparator.comparingLong(PlannedFault::atNanos));
    for (int id = 0; id < plan.size(); id++) {
      plan.set(id, plan.get(id).at(id, plan.get(id).atNanos()));
    }
    return plan;
  }

  private List<PlannedFault> plan(FaultPolicy policy) {
    if (policy.paced()) {
      drawPaced(policy);
    } else {
      drawFirstRound();
      drawRest();
    }
    drafts.sort(Comparator.comparingDouble(Draft::at));
    List<Step> steps = new ArrayList<>();
    for (int id = 0; id < drafts.size(); id++) {
      Draft draft = drafts.get(id);
      RandomGenerator dice = seed.fork("parameters").fork(id).random();
      Fault fault =
          PlanCodec.drawn(
              id,
              draft.kind().name().toString(),
              parameters(draft, dice, policy, id < kinds.size()));
      long nanos = (long) draft.duration();
      List<Condition> conditions =
          draft.trigger() instanceof Trigger(String moment, long delay, boolean hitsNode)
              ? List.of(new Moment(moment, delay, hitsNode, nanos))
              : List.of();
      steps.addAll(Step.timed(fault, (long) draft.at(), nanos, conditions));
    }
    return new Plan(steps).stored();
  }

  private Map<String, Object> parameters(
      Draft draft, RandomGenerator dice, FaultPolicy policy, boolean first) {
    List<String> nodes = groups.nodes(draft.kind().name().group());
    Map<String, Object> parameters = Parameters.draw(draft.kind().definition(), nodes, dice);

    if (policy.steady() || (policy.paced() && first)) {
      // A flapping cut outlasts no timeout, so the first cut of each kind is steady.
      parameters.remove(Parameters.FLAP_MILLIS);
    }
    long minority = (nodes.size() - 1L) / 2;
    if (!policy.keepsData()
        && draft.kind().has(Trait.RESTARTS)
        && parameters.get(Parameters.SIZE) instanceof Long size
        && size > minority) {
      parameters.put(Parameters.SIZE, minority);
      parameters.remove(Parameters.EARLY);
    }
    return parameters;
  }

  /** One fault at a time. The first of each kind leaves the others room for their shortest turn. */
  private void drawPaced(FaultPolicy policy) {
    Deque<Kind> first = new ArrayDeque<>(firstOrder());
    double from = 0;
    for (Kind kind = first.poll();
        kind != null;
        kind = first.isEmpty() ? nextKind(kind) : first.poll()) {
      double spare = end - from - (first.size() + 1) * leastTurnMillis(policy) * 1e6;
      if (spare < 0) {
        return;
      }
      double at = from + within(policy.interval(), spare / 2);
      double duration = within(policy.duration(), spare / 2);
      drafts.add(new Draft(kind, at, duration, null));
      from = at + duration;
    }
  }

  /** Draws whole milliseconds, as nanoseconds, at most {@code spare} above the range's minimum. */
  private double within(TimeRange range, double spare) {
    long width = Math.min(range.mostMillis() - range.leastMillis(), (long) (spare / 1e6));
    return (range.leastMillis() + random.nextLong(width + 1)) * 1e6;
  }

  static long leastTurnMillis(FaultPolicy policy) {
    return policy.duration().leastMillis() + policy.interval().leastMillis();
  }

  /** The most time that is reserved for {@code core}, an upgrade and the calm at the end. */
  static long reservedMillis(RunSpec spec, FaultPolicy policy) {
    List<String> kinds = spec.faults();
    long rolls = kinds.stream().filter(kind -> Kind.named(kind).has(Trait.ONCE)).count();
    long upgrade = rolls * spec.nodes() * UpgradePlan.turnNanos(policy);
    return (long)
        ((SECOND + upgrade + (kinds.contains(FaultKind.CORE.word()) ? CORE_SPAN : 0)) / 1e6);
  }

  private void drawFirstRound() {
    List<Kind> order = firstOrder();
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
      drafts.add(new Draft(order.get(i), begins[i], duration, null));
    }
  }

  /** The maximum duration of a first-round fault, as a fraction of its share of time. */
  private double part() {
    boolean work = firstRound > limit / 3 && random.nextInt(OVERLAPPING) > 0;
    return work ? PART_OF_TURN : 1 + OVERLAP;
  }

  /** A loss of the leader comes first; then the tracks alternate as far as possible. */
  private List<Kind> firstOrder() {
    List<Kind> shuffled = new ArrayList<>(kinds);
    Collections.shuffle(shuffled, Random.from(random));
    Map<Track, List<Kind>> waiting = new EnumMap<>(Track.class);
    shuffled.forEach(
        kind -> waiting.computeIfAbsent(kind.track(), _ -> new ArrayList<>()).add(kind));
    List<Kind> order = new ArrayList<>();
    Kind first =
        shuffled.stream().filter(Kind::hitsMainLeader).findFirst().orElse(shuffled.getFirst());
    Kind last = first;
    waiting.values().forEach(list -> list.remove(first));
    order.add(first);
    while (order.size() < kinds.size()) {
      last = next(waiting, last.track());
      order.add(last);
    }
    return order;
  }

  /** Takes from the fullest other track, unless the last track has at least two more waiting. */
  private static Kind next(Map<Track, List<Kind>> waiting, Track last) {
    List<Kind> own = waiting.getOrDefault(last, List.of());
    List<Kind> others = List.of();
    for (Map.Entry<Track, List<Kind>> each : waiting.entrySet()) {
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
      Kind kind = nextKind(before.kind());
      boolean mayOverlap = kind.track() != before.kind().track();
      double back = mayOverlap ? uniform(0, 0.3) * before.duration() : 0;
      double at = from - back + uniform(LEAST_DISTANCE, MOST_DISTANCE) * scale;
      at = Math.max(at, trackFreeAt(kind.track()) + TRACK_DISTANCE * scale);
      Trigger trigger = trigger(kind);
      double room = end - at;
      if (trigger != null) {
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

  private @Nullable Trigger trigger(Kind kind) {
    boolean triggered =
        !moments.isEmpty() && kind.has(Trait.TRIGGERED) && triggers.nextInt(TRIGGERED) == 0;
    return triggered
        ? new Trigger(
            moments.get(triggers.nextInt(moments.size())),
            triggers.nextInt(MOST_TRIGGER_MICROS + 1) * 1_000L,
            triggers.nextBoolean())
        : null;
  }

  private Kind nextKind(Kind before) {
    List<Kind> others = kinds.stream().filter(kind -> !kind.equals(before)).toList();
    List<Kind> choices = others.isEmpty() ? kinds : others;
    return choices.get(random.nextInt(choices.size()));
  }

  private double trackFreeAt(Track track) {
    return drafts.stream()
        .filter(draft -> draft.kind().track() == track)
        .mapToDouble(Draft::latestEnd)
        .max()
        .orElse(0);
  }

  /** A restart is over when the node is back, so the plan allots it little time. */
  private double duration(Kind kind) {
    double most = kind.has(Trait.BRIEF) ? 2 * LEAST_DURATION : MOST_DURATION;
    return uniform(LEAST_DURATION, most) * scale;
  }

  private double uniform(double least, double most) {
    return least + random.nextDouble() * (most - least);
  }
}
