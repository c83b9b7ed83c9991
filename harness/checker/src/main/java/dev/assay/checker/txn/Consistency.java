package dev.assay.checker.txn;

import static dev.assay.checker.txn.AnomalyKind.DUPLICATE_ELEMENTS;
import static dev.assay.checker.txn.AnomalyKind.FRACTURED_READ;
import static dev.assay.checker.txn.AnomalyKind.FUTURE_READ;
import static dev.assay.checker.txn.AnomalyKind.G0;
import static dev.assay.checker.txn.AnomalyKind.G0_PROCESS;
import static dev.assay.checker.txn.AnomalyKind.G0_REALTIME;
import static dev.assay.checker.txn.AnomalyKind.G1A;
import static dev.assay.checker.txn.AnomalyKind.G1B;
import static dev.assay.checker.txn.AnomalyKind.G1C;
import static dev.assay.checker.txn.AnomalyKind.G1C_PROCESS;
import static dev.assay.checker.txn.AnomalyKind.G1C_REALTIME;
import static dev.assay.checker.txn.AnomalyKind.G2_ITEM;
import static dev.assay.checker.txn.AnomalyKind.G2_ITEM_PROCESS;
import static dev.assay.checker.txn.AnomalyKind.G2_ITEM_REALTIME;
import static dev.assay.checker.txn.AnomalyKind.G_NONADJACENT;
import static dev.assay.checker.txn.AnomalyKind.G_NONADJACENT_PROCESS;
import static dev.assay.checker.txn.AnomalyKind.G_NONADJACENT_REALTIME;
import static dev.assay.checker.txn.AnomalyKind.G_SINGLE;
import static dev.assay.checker.txn.AnomalyKind.G_SINGLE_PROCESS;
import static dev.assay.checker.txn.AnomalyKind.G_SINGLE_REALTIME;
import static dev.assay.checker.txn.AnomalyKind.INCOMPATIBLE_ORDER;
import static dev.assay.checker.txn.AnomalyKind.INTERNAL;
import static dev.assay.checker.txn.AnomalyKind.LOST_UPDATE;
import static dev.assay.checker.txn.AnomalyKind.PHANTOM_READ;

import java.util.Collection;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Consistency models of transactions. Each prohibits its own anomalies and those of the weaker
 * models that it includes (Adya 1999; Cerone, Bernardi and Gotsman, CONCUR 2015; read atomic as in
 * Bailis et al., SIGMOD 2014). Some definitions prohibit more than Elle or this package detects;
 * see {@link #checkedFor}.
 *
 * <p>Some models also prohibit anomalies that are not detected: Adya's G-monotonic, G-MSR, G-cursor
 * (except lost updates), G-SIb and G-update, and the visibility rules of Bailis and Cerone. Elle's
 * models of single objects, such as PRAM, are left out, because it lists no anomalies for them.
 */
@SuppressWarnings("ImmutableEnumChecker") // The lists and sets are filled once and never changed.
public enum Consistency {
  READ_UNCOMMITTED(List.of(), G0, PHANTOM_READ, DUPLICATE_ELEMENTS),
  READ_COMMITTED(List.of(READ_UNCOMMITTED), INCOMPATIBLE_ORDER, G1A, G1B, FUTURE_READ, G1C),
  CURSOR_STABILITY(List.of(READ_COMMITTED), LOST_UPDATE),
  MONOTONIC_VIEW(List.of(READ_COMMITTED)),
  MONOTONIC_SNAPSHOT_READ(List.of(READ_COMMITTED)),
  MONOTONIC_ATOMIC_VIEW(List.of(READ_COMMITTED)),
  READ_ATOMIC(List.of(MONOTONIC_ATOMIC_VIEW), INTERNAL, FRACTURED_READ),
  UPDATE_ATOMIC(List.of(READ_ATOMIC), LOST_UPDATE),
  CAUSAL_CERONE(List.of(READ_ATOMIC)),
  PREFIX(List.of(CAUSAL_CERONE)),
  PARALLEL_SNAPSHOT_ISOLATION(List.of(CAUSAL_CERONE, UPDATE_ATOMIC)),
  CONSISTENT_VIEW(List.of(READ_ATOMIC, CURSOR_STABILITY, MONOTONIC_VIEW), G_SINGLE),
  FORWARD_CONSISTENT_VIEW(List.of(CONSISTENT_VIEW)),
  UPDATE_SERIALIZABLE(List.of(FORWARD_CONSISTENT_VIEW)),
  SNAPSHOT_ISOLATION(
      List.of(
          FORWARD_CONSISTENT_VIEW, MONOTONIC_SNAPSHOT_READ, PARALLEL_SNAPSHOT_ISOLATION, PREFIX),
      G_NONADJACENT),
  REPEATABLE_READ(
      List.of(CURSOR_STABILITY, MONOTONIC_ATOMIC_VIEW),
      FRACTURED_READ,
      G_SINGLE,
      G_NONADJACENT,
      G2_ITEM),
  SERIALIZABLE(List.of(SNAPSHOT_ISOLATION, REPEATABLE_READ, UPDATE_SERIALIZABLE), G2_ITEM),
  STRONG_SESSION_READ_UNCOMMITTED(List.of(READ_UNCOMMITTED), G0_PROCESS),
  STRONG_SESSION_READ_COMMITTED(
      List.of(READ_COMMITTED, STRONG_SESSION_READ_UNCOMMITTED), G1C_PROCESS),
  STRONG_SESSION_CONSISTENT_VIEW(
      List.of(CONSISTENT_VIEW, STRONG_SESSION_READ_COMMITTED), G_SINGLE_PROCESS),
  STRONG_SESSION_SNAPSHOT_ISOLATION(
      List.of(SNAPSHOT_ISOLATION, STRONG_SESSION_CONSISTENT_VIEW), G_NONADJACENT_PROCESS),
  STRONG_SESSION_SERIALIZABLE(
      List.of(SERIALIZABLE, STRONG_SESSION_SNAPSHOT_ISOLATION), G2_ITEM_PROCESS),
  STRONG_READ_UNCOMMITTED(List.of(STRONG_SESSION_READ_UNCOMMITTED), G0_REALTIME),
  STRONG_READ_COMMITTED(
      List.of(STRONG_SESSION_READ_COMMITTED, STRONG_READ_UNCOMMITTED), G1C_REALTIME),
  STRONG_SNAPSHOT_ISOLATION(
      List.of(STRONG_SESSION_SNAPSHOT_ISOLATION, STRONG_READ_COMMITTED),
      G_SINGLE_REALTIME,
      G_NONADJACENT_REALTIME),
  STRICT_SERIALIZABLE(
      List.of(STRONG_SESSION_SERIALIZABLE, STRONG_SNAPSHOT_ISOLATION), G2_ITEM_REALTIME);

  private final String word = name().toLowerCase(Locale.ROOT).replace('_', '-');

  /** All weaker models, also those included indirectly. */
  private final Set<Consistency> included = new HashSet<>();

  private final Set<AnomalyKind> forbidden = EnumSet.noneOf(AnomalyKind.class);

  Consistency(List<Consistency> weaker, AnomalyKind... own) {
    included.addAll(weaker);
    forbidden.addAll(List.of(own));
    for (Consistency each : weaker) {
      forbidden.addAll(each.forbidden);
      included.addAll(each.included);
    }
  }

  /** The name used on the command line. */
  public String word() {
    return word;
  }

  /** The model with this name or alias; empty if there is none. */
  public static Optional<Consistency> of(String name) {
    String canonical =
        switch (name) {
          case "strong-serializable", "strict-1SR", "strong-1SR", "PL-SS" -> "strict-serializable";
          case "PL-1" -> "read-uncommitted";
          case "PL-2" -> "read-committed";
          case "PL-CS" -> "cursor-stability";
          case "PL-2L" -> "monotonic-view";
          case "PL-MSR" -> "monotonic-snapshot-read";
          case "PL-FCV" -> "forward-consistent-view";
          case "PL-3U" -> "update-serializable";
          case "causal" -> "causal-cerone";
          case "session-serializable" -> "strong-session-serializable";
          case "PL-2+" -> "consistent-view";
          case "PL-2.99" -> "repeatable-read";
          case "PL-3", "1SR", "conflict-serializable", "view-serializable" -> "serializable";
          case "PL-SI" -> "snapshot-isolation";
          case "strong-session-PL-1" -> "strong-session-read-uncommitted";
          case "strong-session-PL-2" -> "strong-session-read-committed";
          case "strong-PL-1" -> "strong-read-uncommitted";
          case "strong-PL-2" -> "strong-read-committed";
          default -> name;
        };
    return Stream.of(values()).filter(each -> each.word.equals(canonical)).findFirst();
  }

  /** All names, for messages. */
  public static List<String> names() {
    return Stream.of(values()).map(Consistency::word).toList();
  }

  /** What the check covers if the model prohibits undetected anomalies; otherwise empty. */
  Optional<String> checkedFor() {
    return Optional.ofNullable(
        switch (this) {
          case MONOTONIC_VIEW, MONOTONIC_SNAPSHOT_READ, MONOTONIC_ATOMIC_VIEW ->
              "the anomalies of read-committed";
          case CURSOR_STABILITY -> "lost updates and the anomalies of read-committed";
          case CAUSAL_CERONE, PREFIX -> "the anomalies of read-atomic";
          case UPDATE_ATOMIC, PARALLEL_SNAPSHOT_ISOLATION ->
              "lost updates and the anomalies of read-atomic";
          case FORWARD_CONSISTENT_VIEW, UPDATE_SERIALIZABLE -> "the anomalies of consistent-view";
          default -> null;
        });
  }

  /**
   * Whether the model prohibits lost updates and read skew, which would change the total of a bank.
   */
  public boolean keepsTotals() {
    return forbids(G_SINGLE);
  }

  boolean forbids(AnomalyKind kind) {
    return forbidden.contains(kind);
  }

  /** Whether every model that prohibits {@code other} also prohibits {@code found}. */
  static boolean implies(AnomalyKind found, AnomalyKind other) {
    return Stream.of(values()).allMatch(model -> !model.forbids(other) || model.forbids(found));
  }

  /** The strongest level of ordering edges that counts in this model's cycles. */
  AnomalyKind.Level level() {
    return reaches(AnomalyKind.Level.REALTIME)
        ? AnomalyKind.Level.REALTIME
        : reaches(AnomalyKind.Level.PROCESS) ? AnomalyKind.Level.PROCESS : AnomalyKind.Level.PLAIN;
  }

  /** The edge types that every version order must respect under this model. */
  int certain() {
    return DependencyGraph.WW
        | (forbids(G1C) ? DependencyGraph.WR : 0)
        | (forbids(FRACTURED_READ) ? DependencyGraph.WW_FRACTURED : 0)
        | (forbids(G_SINGLE_REALTIME) ? DependencyGraph.WW_REALTIME : 0)
        | DependencyGraph.PROCESS
        | DependencyGraph.REALTIME;
  }

  /** Whether this level's ordering edges count in this model's cycles. */
  boolean reaches(AnomalyKind.Level level) {
    return switch (level) {
      case PLAIN -> true;
      case PROCESS -> forbidden.contains(G0_PROCESS);
      case REALTIME -> forbidden.contains(G0_REALTIME);
    };
  }

  /** Whether this model requires a total order of transactions: serializable or stronger. */
  boolean ordered() {
    return forbidden.contains(G2_ITEM) && forbidden.contains(INTERNAL);
  }

  /** The weakest of these models: those that include none of the others. */
  static List<Consistency> weakest(List<Consistency> models) {
    return models.stream()
        .filter(each -> models.stream().noneMatch(each.included::contains))
        .toList();
  }

  /** All models that one of these anomalies violates. */
  static List<Consistency> broken(Collection<AnomalyKind> anomalies) {
    return Stream.of(values()).filter(each -> anomalies.stream().anyMatch(each::forbids)).toList();
  }
}
