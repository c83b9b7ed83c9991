package dev.assay.generate;

import dev.assay.checker.history.Hint;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The sequential state of a model's object or of a whole workload, and the violations that can be
 * planted on it. It may look up its clients' {@link Sessions}, end one, or send notifications. Used
 * by one thread: the schedule draws an operation and, while it is open, performs it at most once.
 */
abstract class Store {
  final SplittableRandom random;
  final int keys;
  final Sessions sessions;
  private final boolean zxids;

  Store(Setup setup) {
    this.random = setup.random();
    this.keys = setup.keys();
    this.sessions = setup.sessions();
    this.zxids = setup.zxids();
  }

  /**
   * The arguments of a store: {@code keys} are in use at a time, and {@code planted} is true if
   * violations will be planted. Hints are {@code zxids} or else revisions. A model's clients have
   * no sessions.
   */
  record Setup(
      HistorySettings settings,
      int keys,
      boolean planted,
      boolean zxids,
      Sessions sessions,
      SplittableRandom random) {
    /** Arguments for a store that is only asked for its plants. */
    static Setup unused() {
      return new Setup(
          HistorySettings.of(0, 1, 1, 0),
          1,
          true,
          false,
          new Sessions(List.of()),
          new SplittableRandom(0));
    }
  }

  /** Draws the next request of an idle process. Changes no state visible to others. */
  abstract Request draw(int process);

  /** Applies the request now. */
  abstract Answer perform(int process, Request request);

  /** Whether the request may be indeterminate if it takes effect now. */
  boolean losable(int process, Request request) {
    return request.changes();
  }

  /** The approximate share of requests that may be indeterminate. */
  double losableShare() {
    return 0.5;
  }

  /** Whether an indeterminate, losable request takes effect now; half of them do. */
  boolean lands(Request request) {
    return random.nextBoolean();
  }

  /** Whether the process must not be lost, because only it can release something. */
  boolean needs(int process) {
    return false;
  }

  /** The hint of the n-th operation to take effect: an object's revision, or a cluster's zxid. */
  Hint hint(long effects) {
    String number = Long.toString(effects);
    return zxids ? new Hint("zxid", "system", number) : new Hint("revision", "object", number);
  }

  /** The violations that can be planted, in listing order. */
  abstract List<Plant> plants();

  /** Runs first, so that each kind of operation and each guarantee is exercised. */
  void begin(Script script) {}

  /** Runs the final requests on every node. */
  void finish(Script script) {}

  /** Called when a process's session ends; removes what the session owned. */
  void ended(int process) {}

  /** Called when a process is lost; its session will end eventually. */
  void lost(int process) {
    ended(process);
  }

  /**
   * The value of an indeterminate completion. {@code done} is the response that was lost, or null
   * if the operation did not take effect.
   */
  @Nullable Object unknown(Request request, @Nullable Answer done) {
    return request.value();
  }

  /** A plant for which the checker has no more specific anomaly class. */
  static Plant plant(String name, String description, Consumer<Script> script) {
    return new Plant(name, "non-linearizable", description, script);
  }

  /** A store with several numbered objects. */
  abstract static class OfSeveral extends Store {
    private final String prefix;

    OfSeveral(String prefix, Setup setup) {
      super(setup);
      this.prefix = prefix;
    }

    String key(int number) {
      return prefix + number;
    }

    String any() {
      return key(random.nextInt(keys));
    }
  }
}
