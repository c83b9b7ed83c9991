package dev.assay.search.crash;

import dev.assay.batch.Shard;
import dev.assay.cluster.disk.DiskLoss;
import dev.assay.report.suite.Status;
import dev.assay.report.text.Wording;
import dev.assay.search.trial.Generator;
import dev.assay.search.trial.Goal;
import dev.assay.search.trial.Job;
import dev.assay.search.trial.Outcome;
import dev.assay.search.trial.Phases;
import dev.assay.search.trial.StateCut;
import dev.assay.search.trial.Target;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Chooses the next crash state. A control comes first: the cluster must recover from a computed
 * state from which it has also recovered live. The first pass then tries the important states, the
 * most different first, and covers the remaining points with few states, in one start order each.
 * The other states follow, and then the other start orders.
 */
public final class StateTrials implements Generator {
  private static final int MOST_CONTROLS = 2;
  private static final int MOST_ORDERS = 10;

  /** The cost per use of each of a state's features. */
  private static final double[] WEIGHTS = {0.3, 1.5, 3, 0.3};

  /** The number of uses for which a violation counts. */
  private static final int FRUITLESS = 3;

  private final Target target;
  private final Shard shard;

  /** For each state, without its order, the start orders that remain. */
  private final Map<StateCut, Untried> untried = new LinkedHashMap<>();

  private final Set<String> known = ConcurrentHashMap.newKeySet();
  private final Set<Goal> met = new HashSet<>();
  private final Set<String> begunPoints = new HashSet<>();
  private final Map<String, Integer> uses = new HashMap<>();
  private final Map<String, Map<String, Status>> results = new HashMap<>();
  private final Set<String> recordings = new TreeSet<>();
  private final List<Job> repeats = new ArrayList<>();

  /** The trials that have missed a deadline, and wait to be repeated alone. */
  private final List<Outcome> late = new ArrayList<>();

  private final Set<StateCut> repeated = new HashSet<>();
  private volatile String obstacle;
  private boolean hasControl;
  private boolean trusted;
  private boolean mapped;

  /** The first violation under a model of the file system that is not claimed. */
  private @Nullable Outcome unclaimed;

  private int controls;

  private int starts;
  private int withoutQuorum;
  private int metAlone;

  /** The groups in which states are tried. The first four are the first pass. */
  private enum Rank {
    /** The first of a special kind in its file. */
    SPECIAL_KIND,
    /** Preferred at a node that completes a bare quorum. These are few, and lose the most. */
    BARE_QUORUM,
    /** Preferred in a phase with much to lose, or with a new combination of empty files. */
    IMPORTANT,
    /** The first at one of its points. */
    COVERING,
    /** The kind of crash that matters most at one of its points. */
    PREFERRED,
    OTHER
  }

  private static final class Untried {
    private final Set<List<String>> orders = new LinkedHashSet<>();
    private int tries;
  }

  public StateTrials(Target target, Shard shard) {
    this.target = target;
    this.shard = shard;
    this.obstacle = target.states().obstacle();
  }

  /** Whether trials are worth recording. Thread-safe. */
  public boolean isOn() {
    return target.computesStates() && obstacle.isEmpty();
  }

  /** Whether states are known at this point. Thread-safe. */
  public boolean covers(String point) {
    return isOn() && known.contains(point);
  }

  /** Whether the computed states include those of a kill. */
  boolean coversKills() {
    return !mapped;
  }

  /** The recordings that states need. */
  public Set<String> recordings() {
    return recordings;
  }

  /** Call when no learning trial is left. */
  void learned() {
    if (isOn() && !hasControl) {
      obstacle = "no restart of all nodes was recorded and passed";
    }
  }

  /** Adds the states at new points, and returns them. Shards divide those of learning trials. */
  public List<StateCut> add(List<StateCut> cuts, boolean learned) {
    List<StateCut> added =
        cuts.stream()
            .filter(cut -> unclaimed == null || !isUnclaimed(cut))
            .filter(cut -> cut.control() ? !hasControl : !known.containsAll(cut.points()))
            .toList();
    for (StateCut cut : added) {
      known.addAll(cut.points());
      recordings.add(cut.recording());
      mapped |= cut.mapped();
      if (cut.control()) {
        hasControl = true;
        repeats.add(Job.on(cut, false));
      } else if (!learned || cut.points().stream().anyMatch(this::isMine)) {
        untried
            .computeIfAbsent(cut.starting(List.of()), _ -> new Untried())
            .orders
            .addAll(orders(cut));
      }
    }
    return added;
  }

  private boolean isMine(String point) {
    return Math.floorMod(point.hashCode(), shard.parts()) == shard.index() - 1;
  }

  /** The state's own order, the bare majorities, and all nodes at once. */
  private List<List<String>> orders(StateCut cut) {
    List<String> nodes = target.place().nodeNames();
    List<List<String>> orders = new ArrayList<>(List.of(cut.first()));
    IntStream.range(0, 1 << nodes.size())
        .filter(set -> Integer.bitCount(set) == cut.first().size())
        .limit(MOST_ORDERS)
        .forEach(set ->
            orders.add(
                nodes.stream().filter(node -> ((set >> nodes.indexOf(node)) & 1) == 1).toList()));
    orders.add(nodes);
    return orders;
  }

  private Rank rank(StateCut cut, Untried left) {
    if (left.tries > 0) {
      return Rank.OTHER;
    }
    if (cut.goals().stream().anyMatch(goal -> goal.isSpecial() && !met.contains(goal))) {
      return Rank.SPECIAL_KIND;
    }
    boolean preferred = !met.containsAll(cut.goals());
    if (preferred && cut.weight() < 1) {
      return Rank.BARE_QUORUM;
    }
    boolean newShape = !uses.containsKey(cut.features().getFirst());
    boolean important =
        cut.weight() <= 1
            ? preferred || (newShape && cut.loss() == DiskLoss.DATA)
            : preferred && newShape;
    if (important) {
      return Rank.IMPORTANT;
    }
    return newPoints(cut) > 0 ? Rank.COVERING : preferred ? Rank.PREFERRED : Rank.OTHER;
  }

  private long newPoints(StateCut cut) {
    return cut.points().stream().filter(point -> !begunPoints.contains(point)).count();
  }

  /**
   * Such a state comes early, however many similar ones were tried. The phases of the workloads are
   * the exception: they differ only in their data, and would keep the other states waiting.
   */
  private static boolean endsPhase(StateCut cut) {
    return cut.goals().stream()
        .filter(goal -> goal.kind() == Goal.Kind.END_OF_PHASE)
        .anyMatch(goal -> !goal.subject().startsWith(Phases.OF_WORKLOAD));
  }

  /** Null if no state is left, or the control has not passed yet. */
  @Override
  public @Nullable Job next(Turn turn) {
    return repeats.isEmpty() ? nextUntried(turn) : repeats.getFirst();
  }

  /** A state that has missed a deadline beside other trials, and so is repeated alone. */
  public Optional<Job> nextAlone() {
    return repeats.stream().filter(Job::alone).findFirst();
  }

  private @Nullable Job nextUntried(Turn turn) {
    if (!trusted) {
      return null;
    }
    StateCut best = null;
    double least = Double.MAX_VALUE;
    for (Map.Entry<StateCut, Untried> each : untried.entrySet()) {
      double cost = priority(each.getKey(), each.getValue()) + turn.random().nextDouble();
      if (cost < least
          && !each.getValue().orders.isEmpty()
          && turn.omission().allows(each.getKey())) {
        least = cost;
        best = each.getKey().starting(each.getValue().orders.iterator().next());
      }
    }
    return best == null ? null : Job.on(best, false);
  }

  /** The state with the lowest value is next. */
  private double priority(StateCut cut, Untried left) {
    return cost(cut)
        + switch (rank(cut, left)) {
          case SPECIAL_KIND -> -1e9;
          case BARE_QUORUM -> -1e6;
          case IMPORTANT -> 0;
          case COVERING -> 1e9 - 1e5 * newPoints(cut) - (met.containsAll(cut.goals()) ? 0 : 5e4);
          case PREFERRED -> 2e9;
          case OTHER -> 3e9 + 1e9 * left.tries;
        };
  }

  private double cost(StateCut cut) {
    if (endsPhase(cut)) {
      return cut.weight();
    }
    double cost = 2;
    for (int at = 0; at < WEIGHTS.length; at++) {
      cost += WEIGHTS[at] * uses.getOrDefault(cut.features().get(at), 0);
    }
    return cost * cut.weight();
  }

  @Override
  public void started(Job job) {
    StateCut cut = job.state();
    if (cut == null) {
      return;
    }

    Untried left = untried.get(cut.starting(List.of()));
    boolean repeat =
        repeats.removeIf(each -> cut.equals(each.state()) && each.alone() == job.alone());
    if (!repeat && job.finding() == 0 && left != null) {
      left.orders.remove(cut.first());
      left.tries++;
      met.addAll(cut.goals());
      begunPoints.addAll(cut.points());
      cut.features().forEach(feature -> uses.merge(feature, 1, Integer::sum));
    }
  }

  /** A state without a verdict is tried once more: alone, if it has missed a deadline. */
  @Override
  public void ended(Outcome outcome) {
    StateCut cut = outcome.job().state();
    if (cut == null) {
      return;
    }
    Status status = outcome.status();

    starts++;
    if (cut.control()) {
      trusted = status == Status.VALID;
      if (!trusted && ++controls < MOST_CONTROLS) {
        repeats.add(Job.on(cut, true));
      } else if (!trusted) {
        obstacle =
            "the cluster does not recover from a copy of its data directories; it may keep"
                + " data elsewhere, or store their path (see "
                + outcome.folder()
                + ")";
      }
    } else if (outcome.job().finding() > 0) {
      return;
    } else if (isUnclaimed(cut) && !outcome.anomaly().isEmpty()) {
      unclaimed = unclaimed == null ? outcome : unclaimed;
      untried.keySet().removeIf(this::isUnclaimed);
    } else if (status == Status.VALID || status == Status.INVALID) {
      checked(outcome, cut);
    } else if (repeated.add(cut)) {
      repeats.add(Job.on(cut, outcome.missedDeadline()));
      if (outcome.missedDeadline()) {
        late.add(outcome);
      }
    } else {
      // Another state may get a verdict at these points.
      cut.points().stream()
          .filter(point -> !results.containsKey(point))
          .forEach(begunPoints::remove);
    }
  }

  private boolean isUnclaimed(StateCut cut) {
    return cut.loss() == DiskLoss.FOLDERS && !target.scope().syncsFolders();
  }

  /** A missed deadline that a finding now {@code explains} needs no trial of its own. */
  public void dropRepeats(Predicate<Outcome> explains) {
    for (Outcome outcome : List.copyOf(late)) {
      StateCut cut = Objects.requireNonNull(outcome.job().state());
      Outcome violation =
          outcome.violating(outcome.anomaly(), outcome.cause(), outcome.violations());
      if (explains.test(violation) && repeats.remove(Job.on(cut, true))) {
        checked(violation, cut);
      }
      if (!repeats.contains(Job.on(cut, true))) {
        late.remove(outcome);
      }
    }
  }

  private void checked(Outcome outcome, StateCut cut) {
    for (String point : cut.points()) {
      results
          .computeIfAbsent(point, _ -> new TreeMap<>())
          .merge(
              "state: " + cut.loss().word,
              outcome.status(),
              (one, other) -> one == Status.INVALID ? one : other);
    }
    if (outcome.status() == Status.INVALID) {
      cut.features().forEach(feature -> uses.merge(feature, FRUITLESS, Integer::sum));
    } else {
      withoutQuorum += outcome.proven() ? 0 : 1;
      metAlone += outcome.job().alone() ? 1 : 0;
    }
  }

  /** The result of each kind of state that was checked at a point. */
  public Map<String, Status> results(String point) {
    return results.getOrDefault(point, Map.of());
  }

  /** Which way the crashes were tried, as sentences for the user. */
  public List<String> notes() {
    if (!isOn()) {
      return target.triesCrashes() && target.watchesDisks()
          ? List.of(
              "Every crash was a live trial. No crash state was computed, because "
                  + obstacle
                  + ".")
          : List.of();
    }
    List<String> notes = new ArrayList<>();
    notes.add(
        starts == 0
            ? "No crash state has been tried yet."
            : "Computed crash states: %s tested %s. All other trials were live."
                .formatted(
                    Wording.count(starts, "cluster start"),
                    Wording.count(results.size(), "crash point")));
    if (unclaimed != null) {
      notes.add(
          ("A power loss that keeps only the names in synced folders, as POSIX allows but neither"
               + " ext4 nor XFS does, violated %s (see %s). Claim file-system: posix to make that a"
               + " finding.")
              .formatted(unclaimed.anomaly(), unclaimed.folder()));
    }
    if (mapped) {
      notes.add(
          "The server writes through a shared mapping, so kills are tried only in live trials.");
    }
    notes.addAll(startNotes());
    return notes;
  }

  private List<String> startNotes() {
    List<String> notes = new ArrayList<>();
    if (withoutQuorum > 0) {
      notes.add(
          "In %s, the bare majority served only after the other nodes had started."
              .formatted(Wording.count(withoutQuorum, "trial")));
    }
    if (metAlone > 0) {
      notes.add(
          "%s missed a deadline beside other trials, but not alone."
              .formatted(Wording.count(metAlone, "state")));
    }
    return notes;
  }
}
