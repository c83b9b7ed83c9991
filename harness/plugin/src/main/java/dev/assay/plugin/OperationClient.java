package dev.assay.plugin;

import dev.assay.plugin.program.Answers;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A client for operations beyond registers: those of docs/reference/operations.md that {@link
 * OwnServer#operations} lists. Outcomes are as for {@link OwnClient}; a refusal is a {@link
 * NotDoneException} with a fixed message, such as {@link NotDoneException#HELD}.
 */
public interface OperationClient extends OwnClient {
  /**
   * An optional operation that creates tables, topics and the like unless they exist. Its key is
   * the prefix of the run's keys, and its value is the workload's name. It is called only before
   * the workload starts, so that what the server loses later stays lost.
   */
  String SET_UP = "set-up";

  /**
   * Performs one operation. With a user's own workload, the value and the result may also be
   * booleans, strings, fractions or maps.
   *
   * @param value null, a {@link Long}, or a {@link List}; a string for {@link #SET_UP}, and a map
   *     for the changes of a bank
   * @return null, a number, a string, or a collection of those; a number may be given as a string
   */
  @Nullable Object call(String f, String key, @Nullable Object value) throws Exception;

  /**
   * Performs {@code lead} or any kind of {@code acquire} for a server that has a {@link
   * OwnServer#lease}. It may block for the {@code patience}, and should then give up with {@link
   * NotDoneException#HELD}. By default, it is a plain {@link #call}.
   */
  default @Nullable Object await(String f, String key, @Nullable Object value, Duration patience)
      throws Exception {
    return call(f, key, value);
  }

  /**
   * For a client that chooses its server: the name of the node that handled the latest call, or
   * empty if unknown.
   */
  default String answeredBy() {
    return "";
  }

  @Override
  default @Nullable Long read(String key) throws Exception {
    return Answers.number(call("read", key, null));
  }

  @Override
  default void write(String key, long value) throws Exception {
    var _ = call("write", key, value);
  }

  @Override
  default boolean cas(String key, long expected, long value) throws Exception {
    try {
      var _ = call("cas", key, List.of(expected, value));
      return true;
    } catch (NotDoneException refused) {
      if (refused.is(NotDoneException.MISMATCH)) {
        return false;
      }
      throw refused;
    }
  }
}
