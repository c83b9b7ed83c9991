package dev.assay.core.plan;

import dev.assay.core.fault.PlannedFault;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A list of {@linkplain Step steps}. Stretches come first, and faults that test failover last.
 *
 * @param schedule the options of the schedule that it was written as; null if it is no schedule
 */
public record Plan(List<Step> steps, @Nullable Options schedule) {
  /** Faults to test failover beyond one per node: the leader may change, or a proof may fail. */
  public static final int SPARE_FAILOVERS = 2;

  /**
   * A schedule's settings for all its faults.
   *
   * @param duringStart whether the steps run during the cluster's first start
   * @param watchDisks whether the nodes' data are on the harness's file system where possible
   */
  public record Options(boolean duringStart, boolean watchDisks) {}

  public Plan {
    steps = List.copyOf(steps);
  }

  public Plan(List<Step> steps) {
    this(steps, null);
  }

  /** Throws {@link IllegalArgumentException} if a condition is malformed. */
  public static Plan of(List<PlannedFault> stored) {
    return PlanCodec.read(stored);
  }

  public List<PlannedFault> stored() {
    return PlanCodec.write(this);
  }

  public boolean isSchedule() {
    return schedule != null;
  }

  public boolean watchesDisks() {
    return schedule != null && schedule.watchDisks;
  }

  public boolean runsDuringStart() {
    return schedule != null && schedule.duringStart;
  }

  /** The faults and actions, in the order in which they begin. */
  public List<Fault> faults() {
    return steps.stream()
        .flatMap(step -> step instanceof Step.Begin it ? Stream.of(it.fault()) : Stream.empty())
        .toList();
  }

  public int firstUnusedId() {
    return faults().stream().mapToInt(Fault::id).max().orElse(-1) + 1;
  }

  /**
   * A run numbers the faults of its stretches anew, in their order, since it may repeat them. They
   * follow the ids of the faults that it may add to test failover.
   */
  public int firstIdOfExecutions(int nodes) {
    return firstUnusedId() + nodes + SPARE_FAILOVERS;
  }

  /** The steps of the faults with this origin. */
  public Plan only(Fault.Origin origin) {
    Set<Integer> ids = new TreeSet<>();
    faults().stream()
        .filter(fault -> fault.origin().equals(origin))
        .forEach(fault -> ids.add(fault.id()));
    return new Plan(steps.stream().filter(step -> ids.contains(step.id())).toList(), schedule);
  }

  /** The stretches, ordered by number. */
  public List<Stretch> stretches() {
    Map<Integer, Long> numbers = new TreeMap<>();
    Map<Long, List<Step>> numbered = new TreeMap<>();
    for (Step step : steps) {
      if (step instanceof Step.Begin begin
          && begin.fault().origin() instanceof Fault.InStretch in) {
        numbers.put(begin.fault().id(), in.number());
      }
      Long number = numbers.get(step.id());
      if (number != null) {
        numbered.computeIfAbsent(number, _ -> new ArrayList<>()).add(step);
      }
    }
    return numbered.entrySet().stream()
        .map(each -> new Stretch(each.getKey(), each.getValue()))
        .toList();
  }

  /** Whether it has faults, and all are in stretches. */
  public boolean hasOnlyStretches() {
    return !steps.isEmpty()
        && faults().stream().allMatch(fault -> fault.origin() instanceof Fault.InStretch);
  }

  /** Whether a step waits for an event of the nodes, which only virtual time shows. */
  public boolean needsEvents() {
    return cues().anyMatch(Cue::needsEvents);
  }

  /** Whether a step waits for a client's state, or for a fault's consequence. */
  public boolean awaitsSituations() {
    return conditions().anyMatch(it -> it instanceof Amid || it instanceof Consequence);
  }

  public Stream<Condition> conditions() {
    return steps.stream().flatMap(step -> step.conditions().stream());
  }

  public Stream<Cue> cues() {
    return conditions().flatMap(each -> each instanceof Cue cue ? Stream.of(cue) : Stream.empty());
  }

  /** The sum of the pauses between its steps. */
  public long pausesNanos() {
    return conditions()
        .mapToLong(each -> each instanceof Times.After after ? after.nanos() : 0)
        .sum();
  }

  /**
   * The plan without a fault. The fault's cues move to the next steps of its stretch, which rely on
   * their writes and waits. In a schedule, its pauses stay.
   */
  public Plan without(int id) {
    List<Step> kept = new ArrayList<>();
    List<Condition> due = new ArrayList<>();
    Fault.Origin origin = Fault.Single.PLANNED;
    for (Step step : steps) {
      if (step instanceof Step.Begin begin && !begin.fault().origin().equals(origin)) {
        origin = begin.fault().origin();
        due.clear();
      }
      if (step.id() == id) {
        step.conditions().stream()
            .filter(each -> each instanceof Cue || each instanceof Times.After)
            .forEach(due::add);
      } else {
        due.addAll(step.conditions());
        kept.add(step.when(List.copyOf(due)));
        due.clear();
      }
    }
    return new Plan(kept, schedule);
  }
}
