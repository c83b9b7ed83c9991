package dev.assay.core.runner;

import dev.assay.checker.history.Entry;
import dev.assay.checker.history.EntryType;
import dev.assay.checker.history.Events;
import dev.assay.checker.situation.Part;
import dev.assay.core.fault.Aim;
import dev.assay.core.fault.FaultReport;
import dev.assay.core.fault.Injection;
import dev.assay.core.fault.PlannedFault;
import dev.assay.core.plan.Condition;
import dev.assay.core.plan.Fault;
import dev.assay.core.plan.FaultTarget;
import dev.assay.core.plan.FirstRoles;
import dev.assay.core.plan.Plan;
import dev.assay.core.plan.PlanCodec;
import dev.assay.core.plan.Producer;
import dev.assay.core.plan.Scene;
import dev.assay.core.plan.Step;
import dev.assay.core.plan.Times;
import dev.assay.core.run.ErrorText;
import dev.assay.core.spi.Driver;
import dev.assay.core.spi.Nemesis;
import dev.assay.core.steer.Steering;
import dev.assay.core.view.ClusterView;
import dev.assay.history.fault.FaultFields;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Executes the steps of all plans, and records each injection and heal. It knows only the driver's
 * clock, so it works on real and on virtual time. A fault whose injection was never answered is
 * still healed, since it may be in effect. After a failed heal no further step is taken. Work in
 * the background is among the view's running steps. Confined to the driver.
 */
final class Interpreter {
  private final Driver driver;
  private final ClusterView view;
  private final Nemesis nemesis;
  private final Journal journal;
  private final FaultTurns turns;
  private final FirstRoles firstRoles;
  private final long deadlineNanos;
  private final Map<Integer, Active> active = new LinkedHashMap<>();
  private final List<Consumer<Reported>> listeners = new ArrayList<>();
  private final List<Consumer<Entry>> entryWaits = new ArrayList<>();
  private final List<Runnable> whenHealed = new ArrayList<>();
  private @Nullable Steering steering;
  private boolean closed;

  /** The recorded answer to an injection or a heal, and how long it took. */
  record Reported(Fault fault, boolean begins, FaultReport report, long tookNanos) {}

  private enum State {
    /** Its time has come, but other conditions are open. */
    WAITING,
    BEGINNING,
    ACTIVE,
    ENDING
  }

  /** A fault or an action, from the time at which it is due until it is over. */
  private static final class Active {
    private final Fault fault;
    private final PlannedFault stored;

    /** Whether it lasts until it is healed. An action ends by itself, and impairs no node. */
    private final boolean lasts;

    private State state = State.WAITING;

    /** Null unless the nemesis was asked. */
    private @Nullable Aim aim;

    /** Completes the step that injects it, without further waiting. */
    private Runnable hurry = () -> {};

    /** The step that ends it, if that has caught up with its work in the background. */
    private Runnable waiting = () -> {};

    private Active(Step.Begin step, PlannedFault stored) {
      this.fault = step.fault();
      this.lasts = !(step instanceof Step.Act);
      this.stored = stored;
    }
  }

  /** The nemesis has {@code deadlineNanos} for each answer. */
  Interpreter(
      ClusterView view, Nemesis nemesis, Journal journal, FaultTurns turns, long deadlineNanos) {
    this.driver = view.driver();
    this.view = view;
    this.nemesis = nemesis;
    this.journal = journal;
    this.turns = turns;
    this.firstRoles = new FirstRoles(view);
    this.deadlineNanos = deadlineNanos;
  }

  void listen(Consumer<Reported> listener) {
    listeners.add(listener);
  }

  /** Must precede any step that has a cue. */
  void steerWith(Steering other) {
    steering = other;
  }

  /** Receives every history entry. */
  void accept(Entry entry) {
    if (!entryWaits.isEmpty()) {
      List.copyOf(entryWaits).forEach(wait -> wait.accept(entry));
    }
  }

  /** Runs {@code done} when the producer has finished, unless {@link #healAll} comes first. */
  void run(Producer producer, Runnable done) {
    List<Step> steps = producer.next();
    if (steps.isEmpty()) {
      done.run();
    } else {
      run(new Plan(steps), () -> run(producer, done));
    }
  }

  /** Runs {@code done} when all steps have completed, unless {@link #healAll} comes first. */
  void run(Plan plan, Runnable done) {
    Map<Integer, PlannedFault> stored = new TreeMap<>();
    plan.stored().forEach(line -> stored.put(line.id(), line));
    List<Sequence> sequences = new ArrayList<>();
    int[] open = {0};
    Runnable ended =
        () -> {
          if (--open[0] == 0) {
            done.run();
          }
        };
    for (Step step : plan.steps()) {
      if (sequences.isEmpty() || step.conditions().stream().anyMatch(Times.Due.class::isInstance)) {
        sequences.add(new Sequence(stored, ended));
      }
      sequences.getLast().left.add(step);
    }
    open[0] = sequences.size() + 1;
    sequences.forEach(Sequence::next);
    ended.run();
  }

  /** Whether a fault is being injected or healed. */
  boolean isCalling() {
    return active.values().stream().anyMatch(each -> each.state != State.ACTIVE);
  }

  boolean anyActive(Predicate<Fault> test) {
    return active.values().stream()
        .anyMatch(each -> each.state == State.ACTIVE && test.test(each.fault));
  }

  /** Whether every fault that was due is being healed or is over. */
  boolean isHealing() {
    return active.values().stream().allMatch(each -> each.state == State.ENDING);
  }

  boolean isIdle() {
    return active.isEmpty();
  }

  /** Takes no more steps, heals the active faults, and then runs {@code healed}. */
  void healAll(Runnable healed) {
    closed = true;
    turns.dropPlan();
    whenHealed.add(healed);
    List.copyOf(active.values()).forEach(fault -> heal(fault, Runnable::run, () -> {}));
    settle();
  }

  private void heal(Active fault, Consumer<Runnable> outcome, Runnable done) {
    if (fault.state == State.ENDING || (fault.state == State.BEGINNING && !fault.lasts)) {
      return;
    }
    fault.hurry.run();
    fault.state = State.ENDING;
    int id = fault.fault.id();
    Consumer<Consumer<FaultReport>> request =
        fault.aim == null
            ? answer -> answer.accept(FaultReport.notApplied("the fault never took effect"))
            : answer -> nemesis.end(id, answer);
    call(
        fault,
        false,
        request,
        outcome,
        () -> {
          active.remove(id);
          if (!closed) {
            turns.release(id);
          }
          done.run();
          settle();
        });
  }

  private void settle() {
    if (closed && active.isEmpty()) {
      List<Runnable> waiting = List.copyOf(whenHealed);
      whenHealed.clear();
      waiting.forEach(Runnable::run);
    }
  }

  /**
   * Records an invocation, makes the request, and records its completion after the {@code outcome}
   * has been awaited. The first of answer and timeout counts.
   */
  private void call(
      Active fault,
      boolean begins,
      Consumer<Consumer<FaultReport>> request,
      Consumer<Runnable> outcome,
      Runnable done) {
    long op = journal.nextOperation();
    long since = driver.now();
    String kind = fault.fault.kind();
    boolean alone = begins && isAlone(fault) && fault.aim != null && !fault.aim.exact();
    Map<String, Object> asked = fields(fault, begins);
    asked.putAll(PlanCodec.invocation(fault.stored, fault.aim));
    addDown(asked, alone ? turns.gate().stillDown() : List.of());
    journal.nemesis(EntryType.INVOKE, kind, op, asked, "");
    if (fault.aim != null && fault.fault.changesMembersInStretch()) {
      view.changing(fault.fault.id(), fault.aim.first());
    }
    boolean[] answered = {false};
    BiConsumer<FaultReport, String> answer =
        (report, error) -> {
          // A failed heal counts even after the deadline.
          closed |= report.healFailed();
          Reported reported = new Reported(fault.fault, begins, report, driver.now() - since);
          if (!answered[0]) {
            answered[0] = true;
            note(fault, begins, report);
            outcome.accept(() -> {
              Map<String, Object> value = fields(fault, begins);
              report.addTo(value);
              addDown(value, alone ? turns.gate().downAgain(report.nodes()) : List.of());
              journal.nemesis(EntryType.INFO, kind, op, value, error);
              listeners.forEach(each -> each.accept(reported));
              done.run();
            });
          } else if (report.healFailed()) {
            listeners.forEach(each -> each.accept(reported));
          }
        };
    ask(request, answer);
  }

  private boolean isAlone(Active fault) {
    return fault.lasts && active.values().stream().filter(each -> each.lasts).count() == 1;
  }

  private void ask(
      Consumer<Consumer<FaultReport>> request, BiConsumer<FaultReport, String> answer) {
    Consumer<String> failed =
        error ->
            answer.accept(
                FaultReport.notApplied("the fault's effect was not verified: " + error), error);
    driver.after(deadlineNanos, () -> failed.accept("timeout"));
    try {
      request.accept(report -> driver.post(() -> answer.accept(report, "")));
    } catch (RuntimeException | Error e) {
      // The nemesis may have done something before it threw.
      failed.accept("the nemesis threw " + ErrorText.of(e));
    }
  }

  private void note(Active work, boolean begins, FaultReport report) {
    if (!work.lasts) {
      view.finished(work.fault.id());
    } else if (begins) {
      view.begun(work.fault.definition(), report);
    } else {
      view.healed(work.fault.id());
    }
  }

  private static Map<String, Object> fields(Active fault, boolean begins) {
    Map<String, Object> fields = new LinkedHashMap<>();
    fields.put(FaultFields.FAULT, (long) fault.fault.id());
    fields.put(FaultFields.PHASE, begins ? FaultFields.BEGIN : FaultFields.END);
    return fields;
  }

  private static void addDown(Map<String, Object> fields, List<String> down) {
    if (!down.isEmpty()) {
      fields.put(Events.STILL_DOWN, down);
    }
  }

  /** Steps that follow one another. */
  private final class Sequence {
    private final Deque<Step> left = new ArrayDeque<>();
    private final Map<Integer, PlannedFault> stored;
    private final Runnable done;
    private int open;

    private Sequence(Map<Integer, PlannedFault> stored, Runnable done) {
      this.stored = stored;
      this.done = done;
    }

    private void next() {
      if (closed) {
        return;
      }
      Step step = left.poll();
      if (step != null) {
        open++;
        new Taking(this, step).await(0);
      } else if (open == 0) {
        done.run();
      }
    }

    private void completed() {
      if (--open == 0) {
        next();
      }
    }
  }

  /** One step, from its first condition to its completion. */
  private final class Taking implements Scene {
    private final Sequence sequence;
    private final Step step;
    private @Nullable String center;
    private int client = Part.NO_CLIENT;
    private boolean acted;

    private Taking(Sequence sequence, Step step) {
      this.sequence = sequence;
      this.step = step;
    }

    private void await(int at) {
      if (closed || acted) {
        return;
      }
      if (at < step.conditions().size()) {
        Condition condition = step.conditions().get(at);
        boolean time = condition instanceof Times.Due || condition instanceof Times.After;
        condition.await(
            this,
            () -> {
              if (time && !closed && step instanceof Step.Begin) {
                var _ = due();
              }
              await(at + 1);
            });
      } else if (step instanceof Step.Begin begin) {
        begin.fault().target().locate(begin.fault(), this, aim -> inject(begin, aim));
      } else if (step instanceof Step.End end && active.containsKey(end.id())) {
        end(end, Objects.requireNonNull(active.get(end.id())));
      } else {
        skip();
      }
    }

    private void end(Step.End end, Active work) {
      if (end instanceof Step.Mark) {
        skip();
      } else if (view.isRunning(end.id())) {
        work.waiting = () -> await(end.conditions().size());
      } else {
        Runnable done = end instanceof Step.Join ? inBackground(work) : sequence::completed;
        heal(work, then -> awaitAll(end.outcome(), then), done);
      }
    }

    /** Completes the step without its work, and returns what to run when that is done. */
    private Runnable inBackground(Active work) {
      view.started(step.id(), work.fault.definition());
      driver.post(sequence::completed);
      work.waiting = () -> {};
      return () -> {
        view.finished(step.id());
        work.waiting.run();
      };
    }

    private void awaitAll(List<Condition> conditions, Runnable then) {
      if (conditions.isEmpty()) {
        then.run();
      } else {
        conditions
            .getFirst()
            .await(this, () -> awaitAll(conditions.subList(1, conditions.size()), then));
      }
    }

    private Active due() {
      return active.computeIfAbsent(
          step.id(),
          id -> {
            var due =
                new Active((Step.Begin) step, Objects.requireNonNull(sequence.stored.get(id)));
            due.hurry = () -> notApplied("the fault's time ran out before it took effect");
            return due;
          });
    }

    private void inject(Step.Begin inject, Aim aim) {
      Fault fault = inject.fault();
      if (aim.first().isEmpty() && fault.definition().hitsLeader()) {
        miss("no node reported being the leader");
      } else if (!closed && !acted) {
        Active begun = due();
        begun.aim = aim;
        var injection = new Injection(fault.id(), fault.kind(), aim, fault.parameters());
        begin(begun, answer -> nemesis.begin(injection, answer), inject.outcome());
      }
    }

    private void begin(
        Active fault, Consumer<Consumer<FaultReport>> request, List<Condition> outcome) {
      acted = true;
      fault.state = State.BEGINNING;
      fault.hurry = () -> {};
      Consumer<Runnable> awaited =
          record -> {
            boolean[] recorded = {false};
            fault.hurry =
                () -> {
                  if (!recorded[0]) {
                    recorded[0] = true;
                    record.run();
                  }
                };
            awaitAll(fault.state == State.ENDING ? List.of() : outcome, fault.hurry);
          };
      Runnable done =
          switch ((Step.Begin) step) {
            case Step.Inject _ -> sequence::completed;
            case Step.Leave _ -> inBackground(fault);
            case Step.Act _ -> () -> heal(fault, Runnable::run, () -> {});
          };
      call(
          fault,
          true,
          request,
          awaited,
          () -> {
            fault.state = fault.state == State.BEGINNING ? State.ACTIVE : fault.state;
            done.run();
          });
      if (step instanceof Step.Act) {
        var _ = inBackground(fault);
      }
    }

    private void notApplied(String why) {
      begin(due(), answer -> answer.accept(FaultReport.notApplied(why)), List.of());
    }

    @Override
    public void miss(String why) {
      if (closed || acted) {
        return;
      }
      if (step instanceof Step.Begin) {
        notApplied(why);
        turns.release(step.id());
      } else {
        skip();
      }
    }

    @Override
    public void skip() {
      acted = true;
      sequence.completed();
    }

    @Override
    public ClusterView view() {
      return view;
    }

    @Override
    public FirstRoles firstRoles() {
      return firstRoles;
    }

    @Override
    public Steering steering() {
      if (steering == null) {
        throw new IllegalStateException("a step awaits a cue outside the stretches");
      }
      return steering;
    }

    @Override
    public void awaitTurn(long atNanos, long lastsNanos, Runnable then) {
      turns.await((Step.Begin) step, atNanos, lastsNanos, then);
    }

    @Override
    public void awaitFailover(Runnable then) {
      turns.awaitEnd(step.id(), then);
    }

    @Override
    public void awaitEntry(Predicate<Entry> test, long nanos, Runnable then) {
      Consumer<Entry> wait =
          new Consumer<>() {
            @Override
            public void accept(Entry entry) {
              if (test.test(entry) && entryWaits.remove(this)) {
                then.run();
              }
            }
          };
      entryWaits.add(wait);
      driver.after(
          nanos,
          () -> {
            if (entryWaits.remove(wait)) {
              then.run();
            }
          });
    }

    @Override
    public void center(boolean orLeader, Consumer<String> found) {
      if (center != null || !orLeader) {
        found.accept(Objects.requireNonNullElse(center, ""));
        return;
      }
      Fault fault = ((Step.Begin) step).fault();
      view.findLeader(
          fault.group(),
          fault.definition().hitsLeader(),
          leader -> {
            center = leader;
            found.accept(leader);
          });
    }

    @Override
    public void centerOn(String node) {
      center = node;
    }

    @Override
    public void aimAt(Part part) {
      Fault fault = ((Step.Begin) step).fault();
      client = part.client();
      if (!fault.definition().hitsLeader()) {
        center = fault.target() instanceof FaultTarget.Named ? part.node() : "";
      }
    }

    @Override
    public int client() {
      return client;
    }

    @Override
    public void startNext() {
      sequence.next();
    }
  }
}
