package dev.assay.simulator;

import dev.assay.core.fault.ActionKind;
import dev.assay.core.fault.Evidence;
import dev.assay.core.fault.FaultAction;
import java.util.List;
import java.util.Locale;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * {@code clock-jump} and {@code clock-skew} shift the wall clock until healed; {@code clock-drift}
 * changes the monotonic clock's rate. Each is proven by reading the clocks twice.
 */
final class ClockFaults extends WorldFaults {
  static final List<ActionKind> KINDS =
      List.of(ActionKind.CLOCK_JUMP, ActionKind.CLOCK_SKEW, ActionKind.CLOCK_DRIFT);

  /** Long enough to measure a rate. */
  private static final long MEASURE = 100_000_000;

  private static final double TOLERANCE = 0.001;

  ClockFaults(Ensemble ensemble) {
    super(ensemble);
  }

  @Override
  public void inject(FaultAction action, Consumer<Evidence> done) {
    if (action.kind() == ActionKind.CLOCK_DRIFT) {
      drift(action, action.figure("ratePermille") / 1_000.0, done);
    } else {
      jump(action, action.figure("offsetMillis"), done);
    }
  }

  @Override
  public void heal(FaultAction action, Consumer<Evidence> done) {
    if (action.kind() == ActionKind.CLOCK_DRIFT) {
      drift(action, 1, done);
    } else {
      jump(action, -action.figure("offsetMillis"), done);
    }
  }

  private void jump(FaultAction action, long millis, Consumer<Evidence> done) {
    TreeMap<String, Long> before = new TreeMap<>();
    for (String name : action.nodes()) {
      before.put(name, node(name).clock().wallMillis());
      node(name).clock().jump(millis);
    }
    look(
        done,
        findings ->
            before.forEach((name, earlier) -> {
              long moved = node(name).clock().wallMillis() - earlier;
              findings.expect(
                  Math.abs(moved - millis) <= 2 * MOMENT / 1_000_000,
                  "the wall clock of " + name + " moved by " + moved + " ms");
            }));
  }

  private void drift(FaultAction action, double factor, Consumer<Evidence> done) {
    TreeMap<String, Long> before = new TreeMap<>();
    for (String name : action.nodes()) {
      node(name).clockDrift(factor);
      before.put(name, node(name).clock().nanos());
    }
    look(
        MEASURE,
        done,
        findings ->
            before.forEach((name, earlier) -> {
              SimClock clock = node(name).clock();
              double measured = (double) (clock.nanos() - earlier) / MEASURE;
              findings.expect(
                  Math.abs(measured - clock.rate() * factor) < TOLERANCE,
                  String.format(
                      Locale.ROOT, "the clock of %s runs at %.3f times real time", name, measured));
            }));
  }
}
