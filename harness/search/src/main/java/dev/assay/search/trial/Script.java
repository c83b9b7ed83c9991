package dev.assay.search.trial;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import dev.assay.core.fault.PlannedFault;
import dev.assay.core.plan.Plan;
import dev.assay.core.plan.PlanCodec;
import dev.assay.core.plan.Step;
import dev.assay.engine.FaultLine;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A {@link Trial} as journals store it.
 *
 * @param nodes and {@code seed} are all that older journals have of the shape
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
record Script(
    String workload,
    boolean busy,
    boolean duringStart,
    List<Line> steps,
    @JsonSetter(nulls = Nulls.AS_EMPTY) boolean realTime,
    @Nullable TrialSetup shape,
    @Nullable Integer nodes,
    @Nullable Long seed) {
  /**
   * The beginning or the end of a fault, or a period of client work.
   *
   * @param fault the fault's id; 0 for client work
   * @param kind empty unless a fault begins
   */
  record Line(int fault, String kind, Map<String, String> parameters, long millis, String phase) {}

  static Script of(Trial trial) {
    Iterator<PlannedFault> faults = trial.scheduled().iterator();
    List<Line> lines = new ArrayList<>();
    for (Step step : trial.steps()) {
      String phase = trial.phases().getOrDefault(lines.size(), "");
      Map<String, String> parameters = new TreeMap<>();
      String kind = "";
      if (step instanceof Step.Begin) {
        PlannedFault fault = faults.next();
        kind = fault.kind();
        for (String name : fault.parameters().keySet()) {
          parameters.put(name, String.join("+", fault.texts(name)));
        }
      }
      int id = step instanceof Step.Wait ? 0 : step.id();
      lines.add(new Line(id, kind, parameters, Trial.workMillis(step), phase));
    }
    boolean early = trial.plan().runsDuringStart();
    return new Script(
        trial.workload(), trial.busy(), early, lines, trial.realTime(), trial.shape(), null, null);
  }

  Trial trial() {
    TrialSetup own = shape == null ? new TrialSetup(nodes, null, null, null, seed) : shape;
    Trial trial = new Trial(workload, busy, realTime, own, new Plan(List.of()), Map.of());
    var left =
        Plan.of(faults()).steps().stream()
            .collect(Collectors.groupingBy(Step::id, Collectors.toCollection(ArrayList::new)));
    for (Line line : steps) {
      trial =
          line.millis > 0
              ? trial.work(line.millis)
              : trial.plus(
                  Trial.untimed(Objects.requireNonNull(left.get(line.fault)).removeFirst()));
      trial = trial.phase(line.phase);
    }
    return duringStart ? trial.duringStart() : trial;
  }

  /**
   * Older journals have some of a fault's parameters in the line of its end. An action needs none.
   */
  private List<PlannedFault> faults() {
    Map<Integer, StringBuilder> texts = new LinkedHashMap<>();
    Map<Integer, Long> began = new HashMap<>();
    Map<Integer, PlannedFault> faults = new LinkedHashMap<>();
    long clock = 0;
    for (Line line : steps) {
      if (line.millis == 0) {
        StringBuilder text =
            texts.computeIfAbsent(line.fault, _ -> new StringBuilder(line.kind + " 0 0"));
        line.parameters.forEach((name, value) -> text.append(" " + name + "=" + value));
        began.putIfAbsent(line.fault, clock);
        long since = began.getOrDefault(line.fault, clock);
        PlannedFault read = FaultLine.parse(text.toString()).with(PlanCodec.STEPWISE, true);
        faults.put(
            line.fault,
            new PlannedFault(line.fault, read.kind(), since, clock - since, read.parameters()));
      }
      clock += line.millis > 0 ? line.millis * 1_000_000 : PlanCodec.STEP_NANOS;
    }
    return List.copyOf(faults.values());
  }
}
