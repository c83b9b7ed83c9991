package dev.assay.checker.lease;

import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Something that applications do with a lock or an election, and that a client which only acquires
 * and releases does not. Each is an extra of the workloads that can have it.
 */
public enum Habit {
  /** A request or a release is given up after its field {@link #CANCEL_MICROS}. */
  CANCELLATION,
  /**
   * A holder acquires again ({@link #NESTED}), or a writer becomes a reader ({@link #DOWNGRADE}).
   */
  REENTRANCY,
  /** Several clients are threads of one program. A fault of one hits them all. */
  SHARING,
  /** A delay of replies may hit only {@linkplain #ONE_CONNECTION one connection} of a program. */
  POOL,
  /** A lock stays free for several leases, and its last holder then takes it again. */
  QUIET,
  /** An operation waits for up to {@link #RACE_MILLIS} until a thread of the library wakes. */
  RACES;

  public static final String CANCEL_MICROS = "cancelMicros";

  /** The error of an operation that was given up. */
  public static final String CANCELLED = "cancelled";

  /** A field of {@code alive}: the holder then acquires again if true, or else releases that. */
  public static final String NESTED = "nested";

  /**
   * A field of a {@code release} that only ends a writer's hold in the history, and of the {@code
   * acquire} that follows it. That takes the read lock, and then gives up the write lock.
   */
  public static final String DOWNGRADE = "downgrade";

  public static final String RACE_MILLIS = "raceMillis";

  /** A field of a completion: the operation did begin as such a thread woke. */
  public static final String RACED = "raced";

  /** A parameter of {@code client-delay}. */
  public static final String ONE_CONNECTION = "oneConnection";

  public String word() {
    return name().toLowerCase(Locale.ROOT);
  }

  public static Optional<Habit> of(String word) {
    return Stream.of(values()).filter(it -> it.word().equals(word)).findFirst();
  }

  /** Those that these words name. */
  public static List<Habit> among(Collection<String> words) {
    return Stream.of(values()).filter(it -> words.contains(it.word())).toList();
  }

  /** Whether a client program has it only if its greeting says so. */
  public boolean isDeclared() {
    return this != QUIET && this != RACES;
  }

  public boolean needsVirtualTime() {
    return this == POOL || this == RACES;
  }
}
