package dev.assay.core.fault;

import dev.assay.checker.fault.Parameters;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * A short chain of faults that begins and ends with a healthy cluster. The faults' times only order
 * the steps; each step follows its {@linkplain Cue cues}. Roles are resolved anew at each step:
 * {@code leader} was elected last, {@code f1} led before it, and so on.
 */
public record Stretch(long number, List<PlannedFault> faults) {
  /** The cues before a fault is injected, and those before it is healed. */
  public static final String AWAIT = "await";

  public static final String UNTIL = "until";

  /** For a cut: the roles on its other side, instead of all other nodes. */
  public static final String PEERS = "peers";

  /** The parameters that are not passed to the cluster. */
  public static final List<String> NAMES = List.of(Parameters.STRETCH, AWAIT, UNTIL, PEERS);

  /** How long to repeat a stretch in order to reproduce its violation. */
  public static final long REPEAT_MILLIS = 15_000;

  public Stretch {
    faults = List.copyOf(faults);
  }

  /** Draws a run's stretches, which are numbered from 1. */
  public interface Source {
    /** {@code slowRestarts} is whether a restart was seen to take longer than an election. */
    Stretch draw(long number, boolean slowRestarts);
  }

  public static boolean includes(PlannedFault fault) {
    return fault.parameters().containsKey(Parameters.STRETCH);
  }

  /** The stretches of a plan, ordered by number. */
  public static List<Stretch> of(List<PlannedFault> plan) {
    Map<Long, List<PlannedFault>> numbered = new TreeMap<>();
    for (PlannedFault fault : plan) {
      if (includes(fault)) {
        numbered
            .computeIfAbsent(fault.figure(Parameters.STRETCH, 0), _ -> new ArrayList<>())
            .add(fault);
      }
    }
    return numbered.entrySet().stream()
        .map(each -> new Stretch(each.getKey(), each.getValue()))
        .toList();
  }

  public static List<Cue> cues(PlanStep step) {
    return step.fault().texts(step.begins() ? AWAIT : UNTIL).stream().map(Cue::parse).toList();
  }
}
