package dev.assay.simulator;

import dev.assay.core.fault.Evidence;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;

/** Collects checks of the simulated world as evidence for a fault. */
final class Findings {
  private final List<String> seen = new ArrayList<>();
  private final List<String> wrong = new ArrayList<>();
  private final TreeMap<String, Object> figures = new TreeMap<>();

  /** Records whether the expectation {@code what} holds. */
  void expect(boolean holds, String what) {
    (holds ? seen : wrong).add(what);
  }

  /** Records an observation that is not a check. */
  void mention(String what) {
    seen.add(what);
  }

  void figure(String name, long value) {
    figures.put(name, value);
  }

  /** Proven if something was observed and every check holds. */
  Evidence evidence() {
    if (!wrong.isEmpty()) {
      return new Evidence(false, "expected but not observed: " + String.join(", ", wrong), figures);
    }
    String proof = seen.isEmpty() ? "the fault had no effect to observe" : String.join("; ", seen);
    return new Evidence(!seen.isEmpty(), proof, figures);
  }
}
