package dev.assay.checker.generate;

import dev.assay.checker.history.Hint;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Consumer;

/**
 * One object of a model, as a client alone would find it, and the violations that can be shown on
 * it. Random choices come from the source that it was made with. Used by one thread; the schedule
 * asks for an operation, and later, while it is open, has it performed once, or never.
 */
interface Store {
  /**
   * The arguments of a store.
   *
   * @param keys the number of keys that are in use at a time
   * @param planted whether violations will be planted
   * @param sessions the clients' sessions; a model's clients have none
   */
  record How(
      HistorySettings settings,
      int keys,
      boolean planted,
      Sessions sessions,
      SplittableRandom random) {
    /** For a store that is only asked for its plants. */
    static How unused() {
      return new How(
          HistorySettings.of(0, 1, 1, 0),
          1,
          true,
          new Sessions(List.of()),
          new SplittableRandom(0));
    }
  }

  /** What a process that has nothing open asks for next. Changes nothing that others see. */
  Request draw(int process);

  /** Does it, now. */
  Answer perform(int process, Request request);

  /** Whether its outcome may be unknown if it takes effect now. */
  default boolean losable(int process, Request request) {
    return request.changes();
  }

  /** About which part of what is asked for may be of unknown outcome. */
  default double losableShare() {
    return 0.5;
  }

  /** Whether one of unknown outcome, which is losable, takes effect now; half of them do. */
  boolean lands(Request request);

  /** Whether the process may not vanish, for it alone can give something back. */
  default boolean needs(int process) {
    return false;
  }

  /** What a server says of an operation that took effect as the n-th of this object. */
  default Hint hint(long effects) {
    return new Hint("revision", "object", Long.toString(effects));
  }

  /** The violations that it can show, in the order in which they are listed. */
  List<Plant> plants();

  /** One of whose operations of unknown outcome half take effect, at random. */
  abstract class Randomized implements Store {
    final SplittableRandom random;
    final int keys;
    final Sessions sessions;

    Randomized(How how) {
      this.random = how.random();
      this.keys = how.keys();
      this.sessions = how.sessions();
    }

    /** What a checker knows no better name for. */
    static Plant plant(String name, String says, Consumer<Script> script) {
      return new Plant(name, "non-linearizable", says, script);
    }

    @Override
    public boolean lands(Request request) {
      return random.nextBoolean();
    }
  }
}
