package dev.assay.checker.generate;

import dev.assay.checker.history.Hint;
import org.jspecify.annotations.Nullable;

/**
 * All that the clients of a workload work on, under whatever keys, as one client alone would find
 * it. Its clients have {@link Sessions}, which it is made with: it may look up the session of a
 * process, end it with {@link Sessions#leave}, and tell others of what happened.
 */
interface Service extends Store {

  /** As a server counts what it does. */
  @Override
  default Hint hint(long effects) {
    return new Hint("zxid", "system", Long.toString(effects));
  }

  /** What is done before all else, so that each kind of operation and each promise is exercised. */
  void begin(Script script);

  /** What is asked at the end, of every node. */
  default void finish(Script script) {}

  /** The session of a process has ended: what belonged to it is gone. */
  default void ended(int process) {}

  /** A process was lost: its session will end, some time. */
  default void lost(int process) {
    ended(process);
  }

  /**
   * What the last line says of an operation of unknown outcome.
   *
   * @param done how it would have ended; null if it did not take effect
   */
  default @Nullable Object unknown(Request request, @Nullable Answer done) {
    return request.value();
  }

  /** One whose clients work on several objects, which are numbered. */
  abstract class OfSeveral extends Store.Randomized implements Service {
    private final String prefix;

    OfSeveral(String prefix, How how) {
      super(how);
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
