package dev.assay.history.fault;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The classes of system calls at which {@code hold-thread} holds a thread, and its parameters. */
public enum HeldCalls {
  /** A sync of a file, a folder or a mapping. */
  SYNC(3),
  /** A call that opens, creates, renames, truncates, deletes or maps a file. */
  NAME(8),
  /** One of those, or a write to a file. */
  FILE(8),
  /** A call that connects, accepts, sends or receives. */
  SOCKET(12),
  /** A write to the standard output or error. */
  LOG(6),
  /** A call that wakes another thread, or a wait that another thread has ended. */
  WAKE(32),
  ANY(64);

  /** The class of the calls that are counted, and the number of the one that is held. */
  public static final String CALLS = "calls";

  public static final String NTH = "nth";

  /** Whether the call takes effect before the hold, and only returns late. */
  public static final String ON_RETURN = "onReturn";

  /** When the thread is released, unless the fault is healed earlier. */
  public static final String HOLD_MILLIS = "holdMillis";

  /** The longest drawn hold. It outlasts most election timeouts. */
  public static final long LONGEST_MILLIS = 5_000;

  private static final long SHORTEST_MILLIS = 2;

  /** Those that a serving node makes all the time. */
  private static final List<HeldCalls> FREQUENT = List.of(SYNC, FILE, SOCKET, WAKE, ANY, ANY);

  /** About as many as a node makes for a few writes, or for one change of its role. */
  private final int most;

  HeldCalls(int most) {
    this.most = most;
  }

  /** The name in plans and histories. */
  public String word() {
    return name().toLowerCase(Locale.ROOT);
  }

  /** Draws the parameters of a hold at these calls. Early calls and short holds are likelier. */
  public Map<String, Object> draw(RandomGenerator random) {
    Map<String, Object> drawn = new TreeMap<>();
    drawn.put(CALLS, word());
    drawn.put(NTH, logUniform(1, most + 1, random));
    drawn.put(ON_RETURN, random.nextBoolean());
    drawn.put(HOLD_MILLIS, logUniform(SHORTEST_MILLIS, LONGEST_MILLIS, random));
    return drawn;
  }

  private static long logUniform(long least, long bound, RandomGenerator random) {
    return (long) (least * StrictMath.pow((double) bound / least, random.nextDouble()));
  }

  static void draw(Parameters parameters) {
    String classes = Stream.of(values()).map(HeldCalls::word).collect(Collectors.joining("|"));
    Map<String, String> forms = Map.of(CALLS, classes, ON_RETURN, "true|false");
    FREQUENT
        .get(parameters.random.nextInt(FREQUENT.size()))
        .draw(parameters.random)
        .forEach((name, value) ->
            parameters.put(name, value, forms.getOrDefault(name, "[1-9]\\d{0,5}")));
  }
}
