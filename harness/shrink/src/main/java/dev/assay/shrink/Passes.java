package dev.assay.shrink;

import dev.assay.checker.history.Entry;
import dev.assay.checker.lease.Habit;
import dev.assay.checker.run.Rivals;
import dev.assay.checker.run.SuspectStretches;
import dev.assay.core.fault.FaultAction;
import dev.assay.core.fault.PlannedFault;
import dev.assay.core.plan.Cue;
import dev.assay.core.plan.Plan;
import dev.assay.core.plan.Stretch;
import dev.assay.core.run.RunSpec;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The passes that remove a run's stretches, faults, time, clients and operations. */
public final class Passes {
  /** The guesses that are cheaper than a repetition of the original. */
  public static final List<Reducer.Pass> GUESSES = List.of(Passes::suspects, Passes::prefix);

  /**
   * On real time, in the order of their use. Stretches and faults come first, since they shorten
   * the run.
   */
  static final List<Reducer.Pass> USUAL =
      List.of(
          Passes::stretches,
          Passes::faults,
          Passes::load,
          Passes::time,
          Passes::clients,
          Passes::rate);

  /** On virtual time, before the operations. */
  static final List<Reducer.Pass> VIRTUAL =
      List.of(
          Passes::unused,
          Passes::stretches,
          Passes::load,
          Passes::faults,
          Passes::faultsWithSeeds,
          Passes::time);

  /** With this time limit, a plan's stretches run once. */
  private static final long ONCE_MILLIS = 100;

  /** How long clients continue after the last fault: initially, and at minimum. */
  private static final long CALM_MILLIS = 5_000;

  private static final long LEAST_CALM_MILLIS = 1_000;

  /** The first fault needs some earlier operations to act on. */
  private static final long LEAD_MILLIS = 1_000;

  /** A reader can follow this many faults, so fewer are not worth further seeds. */
  private static final int FEW_FAULTS = 5;

  private static final int MOST_SEEDS = 8;

  private Passes() {}

  /**
   * Guesses the few stretches that suffice, and tries them on a fresh cluster. The cause is mostly
   * in a suspect stretch, or shortly before.
   */
  static void suspects(Reducer reducer) throws IOException, InterruptedException {
    Failure best = reducer.best();
    List<Long> begun = best.begunStretches();
    List<Long> found = SuspectStretches.of(best.history(), best.evidence());
    if (begun.isEmpty() || (found.isEmpty() && adoptTimed(reducer))) {
      return;
    }
    List<Long> suspects =
        Stream.of(best.silencingStretches(), found.isEmpty() ? List.of(begun.getLast()) : found)
            .flatMap(List::stream)
            .distinct()
            .toList();
    List<Long> first = suspects.subList(0, 1);
    if (!reducer.isVirtual()) {
      adoptAny(reducer, List.of(first, List.of(suspects.getLast()), suspects));
      return;
    }
    // The first stretch measures an election for the cues, and the last one exposes damage.
    List<Long> all = best.candidate().stretches();
    List<List<Long>> guesses = new ArrayList<>();
    guesses.add(first);
    guesses.add(List.of(all.getFirst(), suspects.getFirst(), suspects.getLast()));
    guesses.add(near(begun, suspects.getFirst(), 1));
    if (suspects.size() > 1) {
      guesses.add(List.of(all.getFirst(), suspects.getFirst(), all.getLast()));
      guesses.add(List.of(all.getFirst(), suspects.getLast()));
    }
    boolean adopted = adoptAny(reducer, guesses);
    for (int reach = 2; !adopted && reach <= begun.size() / 4; reach *= 2) {
      adopted = adoptAny(reducer, List.of(near(begun, suspects.getFirst(), reach)));
    }
  }

  /** The first and the last stretch, and those within this distance of the suspect. */
  private static List<Long> near(List<Long> all, long suspect, int reach) {
    int at = all.indexOf(suspect);
    List<Long> near = new ArrayList<>(List.of(all.getFirst(), all.getLast()));
    near.addAll(all.subList(Math.max(0, at - reach), Math.min(all.size(), at + reach + 1)));
    return near;
  }

  /** Tries the timed faults alone, and then the stretches up to the violation. */
  static void prefix(Reducer reducer) throws IOException, InterruptedException {
    if (!adoptTimed(reducer)) {
      adoptAny(reducer, List.of(reducer.best().begunStretches()));
    }
  }

  private static boolean adoptTimed(Reducer reducer) throws IOException, InterruptedException {
    List<Long> all = reducer.candidate().stretches();
    ShrinkCandidate timed = reducer.candidate().withoutStretches(all);
    return !all.isEmpty() && !timed.plan().isEmpty() && reducer.adopt(earlier(timed));
  }

  /** Tries only these stretches. On real time, each shows a violation only sometimes. */
  private static boolean adoptAny(Reducer reducer, List<List<Long>> guesses)
      throws IOException, InterruptedException {
    ShrinkCandidate whole = reducer.candidate();
    long millis = reducer.isVirtual() ? ONCE_MILLIS : Stretch.REPEAT_MILLIS;
    List<ShrinkAttempt> variants =
        guesses.stream()
            .map(each -> whole.keeping(each, millis))
            .filter(each -> !each.plan().isEmpty() && each.plan().size() < whole.plan().size())
            .map(ShrinkAttempt::new)
            .toList();
    return reducer.adoptFirst(variants) >= 0;
  }

  /** Leaves a run whose own plan has no {@link UnusedFaults}. */
  static void unused(Reducer reducer) throws IOException, InterruptedException {
    reducer.adopt(reducer.best().reached());
  }

  /**
   * Removes idle time, ballast, padding and habits. They make each further run expensive or harder
   * to read.
   */
  public static void load(Reducer reducer) throws IOException, InterruptedException {
    for (Cue.Kind kind : List.of(Cue.Kind.QUIET, Cue.Kind.BALLAST)) {
      ShrinkCandidate lighter = reducer.candidate().withoutCues(kind);
      if (!lighter.equals(reducer.candidate())) {
        reducer.adopt(lighter);
      }
    }
    RunSpec spec = reducer.candidate().spec();
    if (spec.variety().valueBytes() > 0) {
      reducer.adopt(reducer.candidate().with(spec.withVariety(spec.variety().withValueBytes(0))));
    }
    for (Habit habit : Habit.among(spec.variety().features().chosen())) {
      RunSpec best = reducer.candidate().spec();
      List<String> others =
          best.variety().features().extras().stream()
              .filter(it -> !it.equals(habit.word()))
              .toList();
      reducer.adopt(reducer.candidate().with(best.withVariety(best.variety().withExtras(others))));
    }
  }

  /** The stretch in which the violation showed can go only with its faults, in the next pass. */
  public static void stretches(Reducer reducer) throws IOException, InterruptedException {
    reducer.minimize(
        best -> {
          List<Long> others = new ArrayList<>(best.candidate().stretches());
          best.begunStretches().reversed().stream().limit(1).forEach(others::remove);
          return others;
        },
        some -> reducer.best().with(reducer.candidate().withoutStretches(some)));
  }

  /** Removes the timed faults that follow the violation, and then any that can go. */
  public static void faults(Reducer reducer) throws IOException, InterruptedException {
    ShrinkCandidate whole = reducer.candidate();
    long shown = reducer.best().shownMillis();
    if (shown > 0 && whole.stretches().isEmpty()) {
      List<Integer> late =
          whole.plan().stream()
              .filter(fault -> fault.atNanos() / 1_000_000 >= shown)
              .map(PlannedFault::id)
              .toList();
      ShrinkCandidate begun = whole.without(late);
      reducer.adopt(begun.noLongerThan(Math.max(shown, begun.lastFaultMillis()) + CALM_MILLIS));
    }
    reducer.minimize(Passes::removable, some -> reducer.best().with(without(reducer, some)));
  }

  /**
   * On virtual time, a removal may hide the violation only with one seed. While many faults remain,
   * this pass therefore tries more and more seeds, with all operations.
   */
  static void faultsWithSeeds(Reducer reducer) throws IOException, InterruptedException {
    for (int seeds = 2; seeds <= MOST_SEEDS; seeds *= 2) {
      reducer.minimize(
          best -> best.candidate().plan().size() > FEW_FAULTS ? removable(best) : List.of(),
          (List<Integer> some) -> {
            ShrinkCandidate rest = without(reducer, some);
            return rest.equals(reducer.candidate())
                ? reducer.best().variant()
                : new ShrinkAttempt(rest);
          },
          seeds);
    }
  }

  /** Without the step that blocks a disk call, a crash would hit that call only by chance. */
  private static List<Integer> removable(Failure best) {
    boolean exited = best.hasExit();
    return best.candidate().plan().stream()
        .filter(fault -> !exited || !fault.parameters().containsKey(FaultAction.AT))
        .map(PlannedFault::id)
        .toList();
  }

  /** A run without any fault needs time for its clients. */
  static ShrinkCandidate without(ShrinkCandidate whole, List<Integer> ids) {
    ShrinkCandidate rest = whole.without(ids);
    long millis = Math.max(LEAST_CALM_MILLIS, rest.spec().timeLimitMillis());
    return rest.plan().isEmpty() ? rest.with(rest.spec().withTimeLimitMillis(millis)) : rest;
  }

  private static ShrinkCandidate without(Reducer reducer, List<Integer> ids) {
    ShrinkCandidate rest = without(reducer.candidate(), ids);
    boolean timed = rest.stretches().isEmpty() && !Plan.of(rest.plan()).isSchedule();
    return timed && !rest.plan().isEmpty() && !reducer.isVirtual()
        ? rest.noLongerThan(rest.lastFaultMillis() + CALM_MILLIS)
        : rest;
  }

  /** Stretches set their own pace, and need their repetitions unless time is virtual. */
  public static void time(Reducer reducer) throws IOException, InterruptedException {
    if (reducer.candidate().stretches().isEmpty()) {
      reducer.adopt(earlier(reducer.candidate()));
    } else if (!reducer.isVirtual()) {
      return;
    }
    ShrinkCandidate whole = reducer.candidate();
    boolean once = Plan.of(whole.plan()).hasOnlyStretches();
    long least = once ? ONCE_MILLIS : whole.lastFaultMillis() + LEAST_CALM_MILLIS;
    if (!reducer.adopt(whole.noLongerThan(least))) {
      reducer.adopt(whole.noLongerThan((least + whole.spec().timeLimitMillis()) / 2));
    }
  }

  /** Without the idle time before its first fault. */
  private static ShrinkCandidate earlier(ShrinkCandidate whole) {
    long idle = Math.min(whole.firstFaultMillis(), whole.spec().timeLimitMillis()) - LEAD_MILLIS;
    return idle > 0 && !Plan.of(whole.plan()).runsDuringStart() ? whole.earlier(idle) : whole;
  }

  /**
   * Bisection: if N clients do not fail, fewer are assumed not to. Stretches keep a client per
   * node. A run that needs {@link Rivals} keeps two, or no fixed server could pass the result.
   */
  public static void clients(Reducer reducer) throws IOException, InterruptedException {
    int few =
        Math.max(
            Rivals.areNeeded(reducer.best().history()) ? 1 : 0,
            reducer.candidate().stretches().isEmpty() ? 0 : reducer.candidate().spec().nodes() - 1);
    while (reducer.candidate().spec().concurrency() - few > 1) {
      RunSpec spec = reducer.candidate().spec();
      int middle = (few + spec.concurrency()) / 2;
      few = reducer.adopt(reducer.candidate().with(spec.withConcurrency(middle))) ? few : middle;
    }
  }

  /** Removes operations by a lower rate. In stretches, the cues decide how many are sent. */
  public static void rate(Reducer reducer) throws IOException, InterruptedException {
    for (int divisor : List.of(10, 3)) {
      for (boolean fewer = reducer.candidate().stretches().isEmpty(); fewer; ) {
        RunSpec spec = reducer.candidate().spec();
        int sent = reducer.best().invocations().size();
        double rate = Math.rint(sent * 1_000.0 / spec.timeLimitMillis() / divisor);
        boolean lower = rate >= 1 && (spec.rate() == 0 || rate < spec.rate());
        fewer = lower && reducer.adopt(reducer.candidate().with(spec.withRate(rate)));
      }
    }
  }

  /**
   * Omits single operations, on virtual time. It first tries the counterexample alone, then with
   * the writes before its end, then also with the {@code reads} of its keys, and then all
   * operations up to its end, which leaves the run unchanged until then.
   */
  static void operations(Reducer reducer, List<String> reads)
      throws IOException, InterruptedException {
    Failure best = reducer.best();
    List<String> keys = best.evidence().stream().map(it -> "" + it.key()).toList();
    long end = best.evidence().stream().mapToLong(Entry::index).max().orElse(Long.MAX_VALUE);
    Predicate<Entry> evidence = best::shows;
    Predicate<Entry> ofKeys = it -> it.index() < end && keys.contains("" + it.key());
    Predicate<Entry> writes = it -> it.index() < end && !reads.contains(it.f());
    var _ =
        reducer.adoptFirst(
            Stream.of(
                    evidence,
                    evidence.or(writes),
                    evidence.or(writes).or(ofKeys),
                    evidence.or(it -> it.index() < end))
                .map(kept -> sending(best, names(best, kept)))
                .toList());
    reducer.minimize(Failure::operations, some -> omitting(reducer.best(), some));
  }

  /** The counterexample's operations are probably needed, so they are omitted only one by one. */
  private static ShrinkAttempt omitting(Failure run, List<String> some) {
    Set<String> omitted = new HashSet<>(some);
    if (some.size() > 1) {
      names(run, run::shows).forEach(omitted::remove);
    }
    return sending(run, run.operations().stream().filter(it -> !omitted.contains(it)).toList());
  }

  private static ShrinkAttempt sending(Failure run, List<String> names) {
    return names.equals(run.operations()) ? run.variant() : run.variant().sending(names);
  }

  private static List<String> names(Failure run, Predicate<Entry> kept) {
    List<Entry> invoked = run.invocations();
    List<String> names = run.operations();
    return IntStream.range(0, names.size())
        .filter(at -> kept.test(invoked.get(at)))
        .mapToObj(names::get)
        .toList();
  }
}
