package dev.assay.core.plan;

import dev.assay.checker.situation.SituationRecogniser;
import dev.assay.core.fault.PlannedFault;
import dev.assay.core.view.ClusterView;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.Function;

/** The history shows what a fault has led to. */
public sealed interface Consequence extends Condition {
  String OUTLAST = "outlastMillis";
  String RECOVER = "recoverMillis";

  /** Some consequences are only the passing of time, during which no client gets an answer. */
  long LOOK_NANOS = 20_000_000;

  long withinMillis();

  @Override
  default long mostNanos(long leaseNanos) {
    return withinMillis() * 1_000_000;
  }

  /** The latest fault has had its consequence for such a client, such as a lost lock. */
  record Outlasted(Amid victim, long withinMillis) implements Consequence {
    static final Spelling SPELLING =
        spelling(
            Place.BEFORE_HEAL,
            OUTLAST,
            stored -> List.of(new Outlasted(Amid.read(stored), stored.figure(OUTLAST, 0))));

    @Override
    public void await(Scene scene, Runnable met) {
      ClusterView view = scene.view();
      BooleanSupplier seen =
          () -> view.situations().isDecided(victim.who(), victim.on(), view.driver().now());
      poll(view, seen, view.driver().now() + mostNanos(0), met);
    }

    @Override
    public void write(Place place, Map<String, Object> stored) {
      stored.put(OUTLAST, withinMillis);
    }
  }

  /**
   * The service has returned after all healed faults, and clients have seen their results. If no
   * write succeeds during the whole wait, the step is missed, and so are those that follow at once.
   */
  record Recovered(long withinMillis) implements Consequence {
    static final Spelling SPELLING =
        spelling(
            Place.BEFORE_INJECTION,
            RECOVER,
            stored -> List.of(new Recovered(stored.figure(RECOVER, 0))));

    @Override
    public void await(Scene scene, Runnable met) {
      ClusterView view = scene.view();
      SituationRecogniser seen = view.situations();
      long since = view.driver().now();
      Runnable ended =
          () -> {
            seen.giveUpRecovery(since);
            if (seen.isStalled()) {
              scene.miss("the service had not returned");
            } else {
              met.run();
            }
          };
      poll(view, () -> seen.hasRecovered() || seen.isStalled(), since + mostNanos(0), ended);
    }

    @Override
    public void write(Place place, Map<String, Object> stored) {
      stored.put(RECOVER, withinMillis);
    }
  }

  private static Spelling spelling(
      Place place, String name, Function<PlannedFault, List<Condition>> reader) {
    return new Spelling(place, name, "[1-9]\\d{0,6}", false, List.of(), reader);
  }

  private static void poll(ClusterView view, BooleanSupplier seen, long deadline, Runnable then) {
    if (seen.getAsBoolean() || view.driver().now() >= deadline) {
      then.run();
    } else {
      view.driver().after(LOOK_NANOS, () -> poll(view, seen, deadline, then));
    }
  }
}
