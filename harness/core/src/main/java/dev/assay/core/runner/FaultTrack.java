package dev.assay.core.runner;

import dev.assay.checker.fault.FaultKind;
import dev.assay.checker.history.EntryType;
import dev.assay.checker.history.Events;
import dev.assay.core.fault.Evidence;
import dev.assay.core.fault.PlanStep;
import dev.assay.core.fault.PlannedFault;
import dev.assay.core.fault.Stretch;
import dev.assay.core.run.ErrorText;
import dev.assay.core.spi.Nemesis;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Executes the fault plan: begins and ends each fault on time, and records both. A fault that began
 * late ends late, so that it lasts as long as planned. A fault whose begin call never returned is
 * still ended, since it may be in effect. In a {@linkplain PlanStep stepwise} plan each step waits
 * for the previous one. After a {@linkplain Events#HEAL_FAILED failed heal} no new fault begins.
 */
final class FaultTrack {
  private static final long LOOK_NANOS = 20_000_000;

  /** The time that clients get before a postponed fault. */
  private static final long GAP_NANOS = 1_000_000_000;

  /** Once injecting and healing a fault have taken this long, its track counts as congested. */
  private static final long OVERDUE_NANOS = 3_000_000_000L;

  private final RunnerTasks turns;
  private final Nemesis nemesis;
  private final Journal journal;
  private final long deadlineNanos;
  private final BiConsumer<String, Map<String, Object>> begun;
  private final Runnable healFailed;
  private final FaultGate gate;
  private final List<Running> running = new ArrayList<>();
  private final List<Runnable> whenHealed = new ArrayList<>();
  private final Set<Long> openCalls = new TreeSet<>();
  private final Steps steps = new Steps();
  private final Deque<PlannedFault> postponed = new ArrayDeque<>();
  private Hold hold = (_, _) -> false;
  private boolean yields;
  private int held;
  private long resumeNanos = Long.MIN_VALUE;
  private boolean planDropped;
  private boolean closed;

  /** Decides whether a fault continues. Faults that become due meanwhile are postponed. */
  interface Hold {
    boolean holds(PlannedFault fault, long plannedEndNanos);
  }

  private enum State {
    BEGINNING,
    ACTIVE,
    ENDING
  }

  private static final class Running {
    private final PlannedFault fault;
    private final long invokedNanos;
    private State state = State.BEGINNING;
    private Map<String, Object> answer = Map.of();

    private Running(PlannedFault fault, long invokedNanos) {
      this.fault = fault;
      this.invokedNanos = invokedNanos;
    }
  }

  /**
   * Calls {@code begun} with the kind and the answer of every fault that began, and {@code
   * healFailed} after a failed heal.
   */
  FaultTrack(
      RunnerTasks turns,
      Nemesis nemesis,
      Journal journal,
      long deadlineNanos,
      BiConsumer<String, Map<String, Object>> begun,
      Runnable healFailed,
      FaultGate gate) {
    this.turns = turns;
    this.nemesis = nemesis;
    this.journal = journal;
    this.deadlineNanos = deadlineNanos;
    this.begun = begun;
    this.healFailed = healFailed;
    this.gate = gate;
  }

  /** Starts the plan's clock. A stepwise plan lasts until that clock reaches the limit. */
  void start(List<PlannedFault> plan, long limitNanos) {
    if (PlanStep.isStepwise(plan)) {
      steps.limitNanos = limitNanos;
      steps.start(PlanStep.of(plan));
      return;
    }
    for (PlannedFault fault : plan) {
      turns.after(fault.atNanos(), () -> due(fault));
    }
  }

  /** From now on, extends faults past their planned end for as long as {@code rule} holds. */
  void holdWhile(Hold rule) {
    hold = rule;
  }

  /** From now on, a fault whose track is congested is postponed, with the rest of the plan. */
  void yieldToSlowFaults() {
    yields = true;
  }

  private void due(PlannedFault fault) {
    if (postponed.isEmpty() && mayBegin(fault)) {
      beginPlanned(fault);
    } else {
      postponed.add(fault);
      if (postponed.size() == 1) {
        resume();
      }
    }
  }

  /** Begins the postponed faults one at a time, so that clients can work between them. */
  private void resume() {
    if (mayBegin(postponed.element())) {
      PlannedFault fault = postponed.remove();
      resumeNanos = turns.now() + fault.durationNanos() + (gate.paced() ? 0 : GAP_NANOS);
      beginPlanned(fault);
    }
    if (!postponed.isEmpty() && !closed) {
      turns.after(LOOK_NANOS, this::resume);
    }
  }

  private boolean mayBegin(PlannedFault fault) {
    return held == 0
        && turns.now() >= resumeNanos
        && gate.isOpen(isIdle())
        && ahead(fault)
            .allMatch(each ->
                turns.now() - each.invokedNanos < each.fault.durationNanos() + OVERDUE_NANOS);
  }

  /** The faults that must end before the nemesis injects this one. */
  private Stream<Running> ahead(PlannedFault fault) {
    return running.stream()
        .takeWhile(each -> yields && each.fault.id() != fault.id())
        .filter(each -> track(each.fault).equals(track(fault)));
  }

  private static Object track(PlannedFault fault) {
    return FaultKind.of(fault.kind()).<Object>map(FaultKind::track).orElse(fault.kind());
  }

  /** Whether a fault is being injected or healed. */
  boolean isCalling() {
    return !openCalls.isEmpty();
  }

  /** Whether one more fault stays within the system's guarantees. */
  boolean isSafe() {
    return gate.isSafe(isIdle());
  }

  private void beginPlanned(PlannedFault fault) {
    if (!planDropped) {
      add(fault);
    }
  }

  /** Begins a fault now, and ends it after its duration. */
  void add(PlannedFault fault) {
    begin(fault, this::endInTime);
  }

  /** Begins a fault that lasts until {@link #heal}, and passes on the nemesis' answer. */
  void inject(PlannedFault fault, Consumer<Map<String, Object>> answered) {
    begin(fault, started -> answered.accept(started.answer));
  }

  /** Ends a fault, unless it is already being healed. */
  void heal(int id, Runnable answered) {
    running.stream()
        .filter(each -> each.fault.id() == id && each.state != State.ENDING)
        .findFirst()
        .ifPresent(fault -> end(fault, answered));
  }

  /** Begins no more faults of the plan. */
  void dropPlan() {
    planDropped = true;
  }

  boolean anyActive(Predicate<PlannedFault> test) {
    return running.stream().anyMatch(each -> each.state == State.ACTIVE && test.test(each.fault));
  }

  /** Whether every fault that began is being healed or is over. */
  boolean isHealing() {
    return running.stream().allMatch(each -> each.state == State.ENDING);
  }

  boolean isIdle() {
    return running.isEmpty();
  }

  /** Whether a stepwise plan has steps left, or a paced fault has not yet run its duration. */
  boolean unfinished() {
    boolean stepping =
        !steps.left.isEmpty() || steps.unanswered > 0 || turns.now() < steps.endNanos;
    return stepping || (gate.paced() && !isHealing());
  }

  /** Begins no more faults, ends the active ones, and then runs {@code healed}. */
  void healAll(Runnable healed) {
    closed = true;
    whenHealed.add(healed);
    for (Running fault : List.copyOf(running)) {
      if (fault.state != State.ENDING) {
        end(fault, () -> {});
      }
    }
    settle();
  }

  private void begin(PlannedFault fault, Consumer<Running> answered) {
    if (closed) {
      return;
    }
    Running started = new Running(fault, turns.now());
    running.add(started);
    call(
        fault,
        "begin",
        nemesis::begin,
        value -> {
          begun.accept(fault.kind(), value);
          started.answer = value;
          if (started.state == State.BEGINNING) {
            started.state = State.ACTIVE;
          }
          answered.accept(started);
        });
  }

  private void endInTime(Running fault) {
    if (fault.state == State.ACTIVE) {
      turns.after(fault.fault.durationNanos(), () -> endUnlessHeld(fault, turns.now()));
    }
  }

  private void endUnlessHeld(Running fault, long plannedEndNanos) {
    if (fault.state != State.ACTIVE) {
      return;
    }
    if (!hold.holds(fault.fault, plannedEndNanos)) {
      end(fault, () -> {});
      return;
    }
    held++;
    turns.after(
        LOOK_NANOS,
        () -> {
          held--;
          // A hold of a few milliseconds delays the plan by no more than that.
          long gap = Math.min(GAP_NANOS, turns.now() - plannedEndNanos);
          resumeNanos = Math.max(resumeNanos, turns.now() + gap);
          endUnlessHeld(fault, plannedEndNanos);
        });
  }

  private void end(Running fault, Runnable answered) {
    fault.state = State.ENDING;
    call(
        fault.fault,
        "end",
        nemesis::end,
        _ -> {
          running.remove(fault);
          answered.run();
          settle();
        });
  }

  private void settle() {
    if (closed && running.isEmpty()) {
      List<Runnable> waiting = List.copyOf(whenHealed);
      whenHealed.clear();
      waiting.forEach(Runnable::run);
    }
  }

  private boolean isAlone(PlannedFault fault) {
    return !Stretch.includes(fault)
        && running.stream().allMatch(each -> each.fault.id() == fault.id());
  }

  private static Map<String, Object> withDown(Map<String, Object> fields, List<String> down) {
    if (down.isEmpty()) {
      return fields;
    }
    Map<String, Object> all = new LinkedHashMap<>(fields);
    all.put(Events.STILL_DOWN, down);
    return all;
  }

  /** Calls the nemesis and records both entries. The first of answer and timeout wins. */
  private void call(
      PlannedFault fault,
      String phase,
      BiConsumer<PlannedFault, Consumer<Map<String, Object>>> target,
      Consumer<Map<String, Object>> after) {
    long op = journal.nextOperation();
    Map<String, Object> asked = fault.fields(phase);
    boolean alone = phase.equals("begin") && isAlone(fault);
    if (!Stretch.includes(fault)) {
      asked.put("durationMillis", fault.durationNanos() / 1_000_000);
    }
    asked.putAll(fault.parameters());
    journal.nemesis(
        EntryType.INVOKE, fault.kind(), op, alone ? withDown(asked, gate.stillDown()) : asked, "");
    openCalls.add(op);
    BiConsumer<Map<String, Object>, String> write =
        (value, error) -> {
          if (openCalls.remove(op)) {
            journal.nemesis(
                EntryType.INFO,
                fault.kind(),
                op,
                alone ? withDown(value, gate.downAgain(value)) : value,
                error);
            after.accept(value);
          }
        };
    Consumer<String> failed = error -> write.accept(failure(fault, phase, error), error);
    afterItsTurn(fault, () -> turns.after(deadlineNanos, () -> failed.accept("timeout")));
    try {
      target.accept(
          fault, answer -> turns.soon(() -> write.accept(received(fault, phase, answer), "")));
    } catch (RuntimeException | Error e) {
      // The nemesis may be a plugin, and may have done something before it threw.
      failed.accept("the nemesis threw " + ErrorText.of(e));
    }
  }

  /** A fault's deadline does not run while it waits for others, which have their own. */
  private void afterItsTurn(PlannedFault fault, Runnable task) {
    if (closed || ahead(fault).findAny().isEmpty()) {
      task.run();
    } else {
      turns.after(LOOK_NANOS, () -> afterItsTurn(fault, task));
    }
  }

  /** The value to record for an answer. A failed heal counts even after the deadline. */
  private Map<String, Object> received(
      PlannedFault fault, String phase, Map<String, Object> answer) {
    Map<String, Object> value = fault.fields(phase);
    answer.forEach(value::putIfAbsent);
    if (Boolean.TRUE.equals(answer.get(Events.HEAL_FAILED))) {
      closed = true;
      healFailed.run();
    }
    return value;
  }

  private static Map<String, Object> failure(PlannedFault fault, String phase, String error) {
    return fault.fields(phase, Evidence.skipped("the fault's effect was not verified: " + error));
  }

  /** Executes a stepwise plan. */
  private final class Steps {
    private final Deque<PlanStep> left = new ArrayDeque<>();
    private long clockNanos;
    private long limitNanos;
    private long endNanos;
    private int unanswered;
    private boolean waiting;

    private void start(List<PlanStep> all) {
      left.addAll(all);
      next();
    }

    private void next() {
      PlanStep step = left.peek();
      if (step != null) {
        turns.after(step.atNanos() - clockNanos, () -> take(step));
      } else {
        endNanos = turns.now() + limitNanos - clockNanos;
      }
    }

    private void take(PlanStep step) {
      if (closed) {
        return;
      }
      left.remove();
      clockNanos = step.atNanos();
      unanswered++;
      waiting = !step.withNext();
      if (step.begins()) {
        begin(step.fault(), _ -> answered());
      } else {
        heal(step.fault().id(), this::answered);
      }
      if (step.withNext()) {
        next();
      }
    }

    private void answered() {
      unanswered--;
      if (unanswered == 0 && waiting) {
        waiting = false;
        next();
      }
    }
  }
}
