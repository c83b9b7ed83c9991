package dev.assay.checker.generate;

import dev.assay.checker.history.Hint;
import org.jspecify.annotations.Nullable;

/**
 * The sequential state of a whole workload, across all keys. It is constructed with its clients'
 * {@link Sessions}, and may look up a session, end it with {@link Sessions#leave}, or send
 * notifications.
 */
interface Service extends Store {

  /** Uses the effect count as a system-wide zxid. */
  @Override
  default Hint hint(long effects) {
    return new Hint("zxid", "system", Long.toString(effects));
  }

  /** Runs first, so that each kind of operation and each guarantee is exercised. */
  void begin(Script script);

  /** Runs the final requests on every node. */
  default void finish(Script script) {}

  /** Called when a process's session ends; removes what the session owned. */
  default void ended(int process) {}

  /** Called when a process is lost; its session will end eventually. */
  default void lost(int process) {
    ended(process);
  }

  /**
   * The value of an indeterminate completion. {@code done} is the response that was lost, or null
   * if the operation did not take effect.
   */
  default @Nullable Object unknown(Request request, @Nullable Answer done) {
    return request.value();
  }

  /** A service with several numbered objects. */
  abstract class OfSeveral extends Store.Randomized implements Service {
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
