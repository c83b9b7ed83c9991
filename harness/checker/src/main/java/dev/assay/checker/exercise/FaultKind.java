package dev.assay.checker.exercise;

import dev.assay.checker.history.Events;
import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/** The kinds of fault that there are, and what must be known of each to judge a history. */
public enum FaultKind {
  PARTITION(Effect.CUTS, false),
  PARTITION_ONE(Effect.CUTS, false),
  PARTITION_LEADER(Effect.CUTS, false),
  PARTITION_RING(Effect.CUTS, false),
  PARTITION_ONEWAY(Effect.CUTS, false),
  PARTITION_BRIDGE(Effect.CUTS, false),
  ISOLATE_CLIENTS(Effect.CUTS, false),
  DELAY(Effect.WEAKENS, false),
  LOSS(Effect.WEAKENS, false),
  BANDWIDTH(Effect.WEAKENS, false),
  RESET(Effect.WEAKENS, false),
  KILL(Effect.STOPS, true),
  KILL_LEADER(Effect.STOPS, true),
  KILL_ALL(Effect.STOPS, true),
  RESTART(Effect.WEAKENS, true),
  STOP(Effect.STOPS, true),
  ROLLING_RESTART(Effect.UNSETTLES, true),
  PAUSE(Effect.STOPS, false),
  PAUSE_LEADER(Effect.STOPS, false),
  POWER_LOSS(Effect.STOPS, true),
  UPGRADE(Effect.UNSETTLES, true),
  MEMBERSHIP(Effect.UNSETTLES, false),
  CORE(Effect.STOPS, true),
  CPU(Effect.WEAKENS, false),
  MEMORY(Effect.WEAKENS, false),
  DISK_SLOW(Effect.WEAKENS, false),
  DISK_FULL(Effect.WEAKENS, false),
  DISK_READONLY(Effect.WEAKENS, false),
  DISK_ERROR(Effect.WEAKENS, false),
  BIT_FLIP(Effect.WEAKENS, true),
  TRUNCATE(Effect.WEAKENS, true),
  CLOCK_JUMP(Effect.WEAKENS, false),
  CLOCK_SKEW(Effect.WEAKENS, false),
  CLOCK_DRIFT(Effect.WEAKENS, false),
  RING_CHANGE(Effect.UNSETTLES, false);

  private final String word = name().toLowerCase(Locale.ROOT).replace('_', '-');
  final Effect effect;

  /** Whether it is over when a node answers again. */
  final boolean overByAnswer;

  FaultKind(Effect effect, boolean overByAnswer) {
    this.effect = effect;
    this.overByAnswer = overByAnswer;
  }

  /** What histories, plans and the command line call it. */
  public String word() {
    return word;
  }

  /** Whether the kind with this name acts on the links between nodes. */
  public static boolean hitsPeerLinks(String word) {
    return of(word)
        .filter(kind ->
            switch (kind) {
              case DELAY, LOSS, BANDWIDTH, RESET -> true;
              default -> kind.effect == Effect.CUTS && kind != ISOLATE_CLIENTS;
            })
        .isPresent();
  }

  /** Empty for a kind that only another version knows. */
  static Optional<FaultKind> of(String word) {
    return Arrays.stream(values()).filter(kind -> kind.word.equals(word)).findFirst();
  }

  /** What a kind of fault does to its nodes or links while it lasts, as far as that is sure. */
  enum Effect {
    /** Its nodes do not run, from its proof to its end. */
    STOPS,

    /** Its links carry nothing. */
    CUTS,

    /** Its nodes or links are the worse for it, and still there. */
    WEAKENS,

    /**
     * It is not known which nodes are healthy: all nodes have their turns, or there are other
     * members.
     */
    UNSETTLES;

    /**
     * Parameters of faults that come and go: of a cut that flaps, and of nodes that are back soon.
     */
    private static final Set<String> UNSTEADY = Set.of("flapMillis", "early");

    static Effect of(RecordedFault fault) {
      if (fault.proven == null) {
        return UNSETTLES;
      }
      Effect effect = FaultKind.of(fault.kind).map(kind -> kind.effect).orElse(UNSETTLES);
      boolean steady = Events.fields(fault.asked).keySet().stream().noneMatch(UNSTEADY::contains);
      return steady || effect == UNSETTLES ? effect : WEAKENS;
    }
  }
}
