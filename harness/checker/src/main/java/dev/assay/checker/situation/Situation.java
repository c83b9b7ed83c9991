package dev.assay.checker.situation;

import dev.assay.checker.lease.Habit;
import dev.assay.history.fault.FaultKind;
import dev.assay.history.fault.QualifiedName;
import java.util.Locale;
import java.util.Optional;

/**
 * A fault that hit a client or a node in a given state, with its consequence. It is complete only
 * when the fault has been healed, the service has returned, and the clients have looked at the
 * result. In a row of the table, {@code ANY} matches every value.
 *
 * @param place the role of the client's node, or of the node that was hit
 * @param fault see {@link #faultOf}; or a {@link Habit} that needs none
 * @param beneath a lasting fault that had begun earlier, a habit, or one of the constants; else
 *     empty
 */
public record Situation(
    WorkloadJob job,
    Who who,
    Place place,
    Reach reach,
    String fault,
    Length length,
    String beneath) {
  /** A node that an earlier fault had removed was back, but had not yet answered a client. */
  public static final String RECOVERY = "recovery";

  /** The fault hit a leader that had led before, and had had a successor since. */
  public static final String RETURN = "return";

  /**
   * The fault hit the leader while a follower was out that had missed a write. With three nodes,
   * that follower must then help to elect the only node that has the write.
   */
  public static final String LAG = "lag";

  /** Likewise, but the node that was out was the leader's predecessor. */
  public static final String SUCCESSION = "succession";

  /** The fault hit a leader before any write had succeeded since its predecessor's removal. */
  public static final String FRESH = "fresh";

  /** The fault hit a leader that had installed a snapshot. */
  public static final String SNAPSHOT = "snapshot";

  /** A holder had been killed, and its lease had not yet expired. */
  public static final String ORPHAN = "orphan";

  /** The state of a client when the fault began. */
  public enum Who {
    /** Any state. For a fault of nodes, no client need use them. */
    CLIENT,
    HOLDER,
    WAITER,
    /** Its request for a free lock was under way. */
    ACQUIRER,
    RELEASER;

    public String word() {
      return Situation.word(this);
    }
  }

  public enum Place {
    LEADER,
    FOLLOWER,
    ANY;

    public String word() {
      return Situation.word(this);
    }
  }

  /** What the fault hit. */
  public enum Reach {
    /** The client, or its node. */
    OWN,
    /** The leader, which was not the client's node. */
    LEADER,
    /** All nodes. */
    ALL
  }

  public enum Length {
    /** Healed within the lease, or else before another node had acknowledged a write. */
    SHORT,
    /** Not healed until it had {@linkplain Episode#outlasted had its consequence}. */
    LONG,
    ANY
  }

  /** The same name for the kinds of fault that differ only in how they choose their nodes. */
  public static String faultOf(String kind) {
    FaultKind known = FaultKind.of(kind).orElse(FaultKind.ACTION);
    FaultKind plain =
        switch (known) {
          case PARTITION_ONE, PARTITION_LEADER -> FaultKind.PARTITION;
          case KILL_LEADER, KILL_ALL, RESTART -> FaultKind.KILL;
          case PAUSE_LEADER -> FaultKind.PAUSE;
          case TRUNCATE -> FaultKind.BIT_FLIP;
          default -> known;
        };
    return plain == known
        ? kind
        : new QualifiedName(QualifiedName.parse(kind).group(), plain.word()).toString();
  }

  /** Whether this row of the table is reached by a situation that a history shows. */
  public boolean includes(Situation seen) {
    return job == seen.job
        && who == seen.who
        && reach == seen.reach
        && fault.equals(seen.fault)
        && beneath.equals(seen.beneath)
        && (place == Place.ANY || place == seen.place)
        && (length == Length.ANY || length == seen.length);
  }

  Situation above(String lasting) {
    return new Situation(job, who, place, reach, fault, length, lasting);
  }

  /** Its name in files, such as {@code locks/holder/leader/own/client-cut/long}. */
  public String id() {
    String single = String.join("/", job.word(), word(who), word(place), word(reach), fault);
    return single + "/" + word(length) + (beneath.isEmpty() ? "" : "/" + beneath);
  }

  /** Reads an {@link #id}. Empty if a later version has written it. */
  public static Optional<Situation> of(String id) {
    String[] parts = id.split("/", -1);
    if (parts.length < 6 || parts.length > 7) {
      return Optional.empty();
    }
    try {
      return Optional.of(
          new Situation(
              named(WorkloadJob.class, parts[0]),
              named(Who.class, parts[1]),
              named(Place.class, parts[2]),
              named(Reach.class, parts[3]),
              parts[4],
              named(Length.class, parts[5]),
              parts.length == 7 ? parts[6] : ""));
    } catch (IllegalArgumentException _) {
      return Optional.empty();
    }
  }

  private static <E extends Enum<E>> E named(Class<E> type, String word) {
    return Enum.valueOf(type, word.toUpperCase(Locale.ROOT));
  }

  private static String word(Enum<?> value) {
    return value.name().toLowerCase(Locale.ROOT);
  }

  public boolean hitsClient() {
    return FaultKind.of(fault).filter(FaultKind::hitsClient).isPresent();
  }

  /** Whether its length is measured in leases. */
  public boolean isOfLease() {
    return who != Who.CLIENT || hitsClient() || stallsSessions();
  }

  public boolean stallsSessions() {
    return stallsSessions(job, fault);
  }

  /** A leader whose disk stalls may go on counting the sessions' timeouts without knowing more. */
  static boolean stallsSessions(WorkloadJob job, String fault) {
    return job == WorkloadJob.SESSIONS && fault.equals(FaultKind.DISK_SLOW.word());
  }

  /**
   * A phrase for readers, such as {@code client-cut of a holder on the leader, beyond its lease}.
   */
  public String text() {
    return habit()
        .map(this::text)
        .orElseGet(() -> fault + " of " + victim() + duration() + circumstance());
  }

  /** Present if it has no fault. */
  public Optional<Habit> habit() {
    return Habit.of(fault);
  }

  private String text(Habit habit) {
    return switch (habit) {
      case CANCELLATION -> "cancellation of " + client();
      case REENTRANCY -> "a holder that goes on after giving up a second hold";
      case QUIET -> "a quiet period, after which the last holder returns";
      case RACES -> "an operation just as a thread of the library wakes";
      case SHARING -> "in a program with other clients";
      case POOL -> "on one of its connections";
    };
  }

  private String circumstance() {
    return switch (beneath) {
      case "" -> "";
      case RECOVERY -> ", while a node recovers";
      case RETURN -> ", once a former leader leads again";
      case LAG -> ", while a follower lags behind";
      case SUCCESSION -> ", while its predecessor is still out";
      case ORPHAN -> ", while a dead holder's lease runs";
      case FRESH -> ", before its first write";
      case SNAPSHOT -> ", once a node that has installed a snapshot leads";
      default -> ", " + Habit.of(beneath).map(this::text).orElse("under " + beneath);
    };
  }

  private String victim() {
    String node =
        switch (place) {
          case LEADER -> "the leader";
          case FOLLOWER -> "a follower";
          case ANY -> "a node";
        };
    if (hitsClient()) {
      return client() + (place == Place.ANY ? "" : " on " + node);
    }
    return switch (reach) {
      case OWN -> who == Who.CLIENT ? node : node + " that " + client() + " uses";
      case LEADER ->
          "the leader, with " + client() + (place == Place.ANY ? "" : " on another node");
      case ALL ->
          who == Who.CLIENT ? "all nodes, right after a write" : "all nodes, with " + client();
    };
  }

  private String client() {
    return switch (who) {
      case CLIENT -> "a client";
      case HOLDER -> job == WorkloadJob.SESSIONS ? "a member" : "a holder";
      case WAITER -> "a waiter";
      case ACQUIRER -> "an acquirer";
      case RELEASER -> "a releaser";
    };
  }

  private String duration() {
    return switch (length) {
      case SHORT -> isOfLease() ? ", within the lease" : ", healed before a failover";
      case LONG -> isOfLease() ? ", beyond the lease" : ", until other nodes have written";
      case ANY -> "";
    };
  }
}
