package dev.assay.core.spi;

import org.jspecify.annotations.Nullable;

/**
 * An operation that a generator asks a client to perform.
 *
 * @param f the function: {@code read}, {@code write}, {@code cas}, {@code add}, ...
 * @param key the target object, if there are several
 * @param value the argument, as in a history entry
 */
public record Operation(String f, @Nullable String key, @Nullable Object value) {
  /** Creates whatever the workload needs, unless it exists. Sent only before the main phase. */
  public static final Operation SET_UP = new Operation("set-up", null, null);

  /**
   * Checks that a node serves after the faults. It must fail if something that {@link #SET_UP}
   * created is missing, and must not create it again. A client with nothing to create can handle
   * both alike, since they have the same {@code f}.
   */
  public static final Operation PROBE = new Operation("set-up", null, "probe");
}
