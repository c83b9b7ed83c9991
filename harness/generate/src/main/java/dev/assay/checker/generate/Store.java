package dev.assay.checker.generate;

import dev.assay.checker.history.Hint;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Consumer;

/**
 * The sequential state of one object of a model, and the violations that can be planted on it.
 * Random choices come from the source given at construction. Used by one thread: the schedule draws
 * an operation and, while it is open, performs it at most once.
 */
interface Store {
  /**
   * The arguments of a store: {@code keys} are in use at a time, and {@code planted} is true if
   * violations will be planted. A model's clients have no sessions.
   */
  record Setup(
      HistorySettings settings,
      int keys,
      boolean planted,
      Sessions sessions,
      SplittableRandom random) {
    /** Arguments for a store that is only asked for its plants. */
    static Setup unused() {
      return new Setup(
          HistorySettings.of(0, 1, 1, 0),
          1,
          true,
          new Sessions(List.of()),
          new SplittableRandom(0));
    }
  }

  /** Draws the next request of an idle process. Changes no state visible to others. */
  Request draw(int process);

  /** Applies the request now. */
  Answer perform(int process, Request request);

  /** Whether the request may be indeterminate if it takes effect now. */
  default boolean losable(int process, Request request) {
    return request.changes();
  }

  /** The approximate share of requests that may be indeterminate. */
  default double losableShare() {
    return 0.5;
  }

  /** Whether an indeterminate, losable request takes effect now; half of them do. */
  boolean lands(Request request);

  /** Whether the process must not be lost, because only it can release something. */
  default boolean needs(int process) {
    return false;
  }

  /** The order hint of the n-th operation to take effect on this object. */
  default Hint hint(long effects) {
    return new Hint("revision", "object", Long.toString(effects));
  }

  /** The violations that can be planted, in listing order. */
  List<Plant> plants();

  /** A store in which a random half of the indeterminate operations take effect. */
  abstract class Randomized implements Store {
    final SplittableRandom random;
    final int keys;
    final Sessions sessions;

    Randomized(Setup setup) {
      this.random = setup.random();
      this.keys = setup.keys();
      this.sessions = setup.sessions();
    }

    /** A plant for which the checker has no more specific anomaly class. */
    static Plant plant(String name, String description, Consumer<Script> script) {
      return new Plant(name, "non-linearizable", description, script);
    }

    @Override
    public boolean lands(Request request) {
      return random.nextBoolean();
    }
  }
}
