package dev.assay.lab.explore;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import dev.assay.checker.fault.FaultKind;
import dev.assay.checker.fault.FaultKind.Track;
import dev.assay.checker.fault.Parameters;
import dev.assay.core.fault.PlannedFault;
import dev.assay.core.plan.Cue;
import dev.assay.core.plan.Plan;
import dev.assay.core.plan.PlanCodec;
import dev.assay.core.plan.Step.Inject;
import dev.assay.core.plan.Stretch;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A trial's schedule while it is written, in the form that a search's journal stores. Immutable.
 *
 * @param busy whether clients work at several times the usual rate, or with deviations, whether all
 *     work
 * @param duringStart whether the steps are taken while the cluster starts for the first time
 * @param realTime whether it runs on real time, in a search that otherwise uses virtual time
 * @param seed that of its run; null if any will do
 */
record Script(
    String workload,
    boolean busy,
    boolean duringStart,
    List<Step> steps,
    @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Integer nodes,
    @JsonInclude(JsonInclude.Include.NON_DEFAULT) @JsonSetter(nulls = Nulls.AS_EMPTY)
        boolean realTime,
    @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Integer seed) {
  /** The time between two consecutive steps. */
  private static final long STEP_MILLIS = 10;

  /** For the search's usual number of nodes. */
  Script(String workload, boolean busy, boolean duringStart, List<Step> steps) {
    this(workload, busy, duringStart, steps, null, false, null);
  }

  /**
   * The beginning or the end of a fault, or a period of client work.
   *
   * @param fault the fault's number; 0 for client work
   * @param kind empty unless a fault begins
   * @param phase what the server does after this step; empty if its crash points are not collected
   */
  record Step(int fault, String kind, Map<String, String> parameters, long millis, String phase) {
    boolean begins() {
      return !kind.isEmpty();
    }

    boolean works() {
      return fault == 0;
    }

    List<String> roles() {
      return List.of(parameters.getOrDefault(PlanCodec.ROLES, "").split("\\+"));
    }

    long stretch() {
      return Long.parseLong(parameters.getOrDefault(Parameters.STRETCH, "0"));
    }

    private Step with(String name, String value) {
      Map<String, String> others = new TreeMap<>(parameters);
      others.put(name, value);
      return with(others, phase);
    }

    Step with(Map<String, String> others, String otherPhase) {
      return new Step(fault, kind, others, millis, otherPhase);
    }
  }

  static Script of(String workload) {
    return new Script(workload, false, false, List.of());
  }

  Script withSteps(List<Step> others) {
    return new Script(workload, busy, duringStart, List.copyOf(others), nodes, realTime, seed);
  }

  Script onNodes(int count) {
    return new Script(workload, busy, duringStart, steps, count, realTime, seed);
  }

  Script onRealTime() {
    return new Script(workload, busy, duringStart, steps, nodes, true, seed);
  }

  Script withSeed(int fixed, boolean moreClients) {
    return new Script(workload, moreClients, duringStart, steps, nodes, realTime, fixed);
  }

  Script workingAtLeast(long millis) {
    return withSteps(
        steps.stream()
            .map(step ->
                step.works() && step.millis() < millis ? work(millis).steps.getLast() : step)
            .toList());
  }

  Script workingAtMost(long millis) {
    return withSteps(
        steps.stream()
            .map(step -> step.millis() > millis ? work(millis).steps.getLast() : step)
            .toList());
  }

  Script withWorkload(String other) {
    return new Script(other, busy, duringStart, steps, nodes, realTime, seed);
  }

  Script plus(Step step) {
    return withSteps(Stream.concat(steps.stream(), Stream.of(step)).toList());
  }

  Script plus(Stretch stretch) {
    Script script = this;
    List<PlannedFault> stored = new Plan(stretch.steps()).stored();
    for (var step : stretch.steps()) {
      PlannedFault fault = stored.get(Plan.faultOf(step));
      Map<String, String> parameters = new TreeMap<>();
      fault
          .parameters()
          .keySet()
          .forEach(name -> parameters.put(name, String.join("+", fault.texts(name))));
      int number = next() + fault.id();
      script =
          step instanceof Inject
              ? script.plus(new Step(number, fault.kind(), parameters, 0, ""))
              : script.end(number);
    }
    return script;
  }

  /** Appends the steps of another script, whose faults get the next numbers. */
  Script plus(Script more) {
    return withSteps(Stream.concat(steps.stream(), more.numberedFrom(next())).toList());
  }

  private Stream<Step> numberedFrom(int first) {
    return steps.stream()
        .map(it -> new Step(first - 1 + it.fault, it.kind, it.parameters, it.millis, it.phase));
  }

  /** The same faults, all in the stretch with this number. */
  Script inStretch(long number) {
    return withSteps(
        steps.stream()
            .map(it -> it.begins() ? it.with(Parameters.STRETCH, "" + number) : it)
            .toList());
  }

  private Step begin(Step step) {
    return faults().stream().filter(each -> each.fault == step.fault).findFirst().orElse(step);
  }

  /** The stretch of the step with this index; 0 if it is in none. */
  long stretchAt(int index) {
    return begin(steps.get(index)).stretch();
  }

  /**
   * Inserts a deviation before a step. It waits for that step's cues, but only until the event with
   * this number, so a run repeats that of this script up to there.
   */
  Script deviating(int index, int event, Script deviation) {
    List<Step> inserted = new ArrayList<>(deviation.numberedFrom(next()).toList());
    if (inserted.isEmpty()) {
      return this;
    }
    Step waiting = steps.get(index);
    String cues =
        begin(waiting).parameters.getOrDefault(waiting.begins() ? Cue.AWAIT : Cue.UNTIL, "");
    Stream<String> unwatched =
        Stream.of(cues.split("\\+")).filter(cue -> !cue.matches("|event|watch:.*"));
    String watched =
        Stream.of(Stream.of(Cue.watch(event).text()), unwatched, Stream.of(Cue.EVENT.text()))
            .flatMap(it -> it)
            .collect(Collectors.joining("+"));
    inserted.set(0, inserted.getFirst().with(Cue.AWAIT, watched));
    List<Step> all = new ArrayList<>(steps);
    all.addAll(index, inserted);
    return withSteps(all);
  }

  /** Whether it waits for events, which needs virtual time. */
  boolean watches() {
    return faults().stream()
        .flatMap(step -> step.parameters.values().stream())
        .anyMatch(it -> it.contains("watch:"));
  }

  /** The numbers of its stretches. */
  List<Long> stretches() {
    return faults().stream().map(Step::stretch).filter(number -> number > 0).distinct().toList();
  }

  /** Only these stretches, once each. */
  Script keeping(List<Long> stretches) {
    List<Integer> kept =
        faults().stream()
            .filter(step -> stretches.contains(step.stretch()))
            .map(Step::fault)
            .toList();
    return withSteps(steps.stream().filter(step -> kept.contains(step.fault())).toList());
  }

  /** Only these stretches, repeated for a while, since each shows a violation only sometimes. */
  Script repeating(List<Long> stretches) {
    return keeping(stretches).work(Stretch.REPEAT_MILLIS);
  }

  /** The number of the next fault that begins. */
  int next() {
    return 1 + steps.stream().mapToInt(Step::fault).max().orElse(0);
  }

  /** Begins a fault. If {@code roles} is empty, the fault kind chooses the nodes. */
  Script begin(String kind, List<String> roles) {
    return plus(new Step(next(), kind, Map.of(), 0, "")).set(PlanCodec.ROLES, roles);
  }

  Script end(int fault) {
    return plus(new Step(fault, "", Map.of(), 0, ""));
  }

  /** Ends the open fault that began last. */
  Script end() {
    return end(open().getLast().fault());
  }

  Script work(long millis) {
    return plus(new Step(0, "", Map.of(), millis, ""));
  }

  /** Sets a parameter of the last step, unless the value is empty. */
  Script set(String name, Object value) {
    String text =
        value instanceof List<?> all
            ? all.stream().map(String::valueOf).collect(Collectors.joining("+"))
            : value.toString();
    Step last = steps.getLast();
    Map<String, String> parameters = new TreeMap<>(last.parameters());
    parameters.put(name, text);
    return text.isEmpty()
        ? this
        : first(steps.size() - 1).plus(last.with(parameters, last.phase()));
  }

  /** Names the phase that the last step starts. */
  Script phase(String name) {
    return first(steps.size() - 1).plus(steps.getLast().with(steps.getLast().parameters(), name));
  }

  Script first(int count) {
    return withSteps(steps.subList(0, count));
  }

  /**
   * The fault's cues move to the next steps of its stretch, which rely on their writes and waits.
   */
  Script without(int fault) {
    Map<Integer, Step> begun = new TreeMap<>();
    faults().forEach(step -> begun.put(step.fault(), step));
    Map<Long, String> due = new TreeMap<>();
    for (Step step : steps.stream().filter(each -> !each.works()).toList()) {
      Step begin = Objects.requireNonNull(begun.get(step.fault()));
      Map<String, String> parameters = new TreeMap<>(begin.parameters());
      String name = step.begins() ? Cue.AWAIT : Cue.UNTIL;
      if (parameters.containsKey(name)) {
        due.merge(begin.stretch(), parameters.get(name), (earlier, own) -> earlier + "+" + own);
      }
      String cues = step.fault() == fault ? null : due.remove(begin.stretch());
      if (cues != null) {
        parameters.put(name, cues);
        begun.put(step.fault(), begin.with(parameters, begin.phase()));
      }
    }
    return withSteps(
        steps.stream()
            .filter(step -> step.fault() != fault)
            .map(step -> step.begins() ? begun.getOrDefault(step.fault(), step) : step)
            .toList());
  }

  List<Step> faults() {
    return steps.stream().filter(Step::begins).toList();
  }

  /** The faults that have begun and not ended. */
  List<Step> open() {
    return faults().stream()
        .filter(begun -> steps.stream().filter(step -> step.fault() == begun.fault()).count() == 1)
        .toList();
  }

  Set<String> kinds() {
    return faults().stream().map(Step::kind).collect(Collectors.toCollection(TreeSet::new));
  }

  List<String> clockKinds() {
    return kinds().stream().filter(kind -> FaultKind.named(kind).track() == Track.CLOCK).toList();
  }

  /** The schedule file's lines for the duration and the faults. All faults must have ended. */
  String lines() {
    Map<Integer, Long> begun = new TreeMap<>();
    Map<Integer, Step> faults = new TreeMap<>();
    Map<Long, String> lines = new TreeMap<>();
    long clock = 0;
    for (Step step : steps) {
      if (step.begins()) {
        begun.put(step.fault(), clock);
        faults.put(step.fault(), step);
      } else if (!step.works()) {
        Step fault = Objects.requireNonNull(faults.get(step.fault()));
        long at = begun.getOrDefault(step.fault(), 0L);
        Map<String, String> parameters = new TreeMap<>(fault.parameters());
        parameters.putAll(step.parameters());
        StringBuilder line = new StringBuilder(fault.kind() + " " + at + " " + (clock - at));
        parameters.forEach(
            (name, value) -> line.append(' ').append(name).append('=').append(value));
        lines.put(at, line + "\n");
      }
      clock += step.works() ? step.millis() : STEP_MILLIS;
    }
    return "millis=" + clock + "\n" + String.join("", lines.values());
  }
}
