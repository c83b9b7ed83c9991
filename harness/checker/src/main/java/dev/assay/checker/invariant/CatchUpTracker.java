package dev.assay.checker.invariant;

import dev.assay.checker.history.Actor;
import dev.assay.checker.history.Entry;
import dev.assay.checker.history.EntryType;
import dev.assay.checker.history.Events;
import dev.assay.checker.history.Voters;
import dev.assay.checker.invariant.Positions.Sample;
import dev.assay.history.fault.FaultFields;
import dev.assay.history.fault.FaultKind;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Follows the nodes' positions after the last heal. The runner and the checker give it the same
 * entries, so the run waits for exactly what is checked.
 *
 * <p>The <em>target</em> is a position that nodes had at the heal, and that they have <em>left
 * behind</em>: a later position followed within half of the recovery time, and none fell back to
 * it. So the target is no uncommitted tail, and reaching it needs no further write. A majority of
 * the voters must vouch for it, or else a leader that has advanced since the heal.
 */
public final class CatchUpTracker {
  /** An answer that arrives this long after the deadline was also given after it. */
  static final long ANSWER_NANOS = 3_000_000_000L;

  /** How long a run waits for such an answer. */
  private static final long PATIENCE_NANOS = 10_000_000_000L;

  /** After these, a node may lack data that its peers cannot replace. */
  private static final List<String> DAMAGING =
      FaultKind.words(List.of(FaultKind.BIT_FLIP, FaultKind.TRUNCATE));

  /** The lower half of a zxid. A leader reports 0 there before its epoch has an entry. */
  private static final int COUNTER_BITS = 32;

  private final String name;
  private final Map<String, Replica> replicas = new TreeMap<>();
  private final Set<String> down = new HashSet<>();
  private final Set<String> damaged = new HashSet<>();
  private final long recoveryNanos;
  private List<String> voters = List.of();
  private @Nullable Entry heal;
  private long stalledNanos;
  private boolean faulted;
  private boolean served;
  private boolean unfit;
  private int states;

  /** A node that had not reached the target when it gave this answer. */
  record Lag(String node, Sample own, Sample target) {}

  private static final class Replica {
    /** The latest position, and the lower one before it. */
    private @Nullable Sample latest;

    private @Nullable Sample earlier;

    /** Those two at the heal. */
    private @Nullable Sample atHeal;

    private @Nullable Sample beforeHeal;

    /** Its position halfway to the deadline, or a lower one since; null after an exit. */
    private @Nullable Sample kept;

    /** Its first answer that was certainly given after the deadline. */
    private @Nullable Sample overdue;

    private boolean leads;

    private boolean hasLeft(@Nullable Sample position) {
      return position != null
          && kept != null
          && position.isBelow(kept)
          && position.value().getLowestSetBit() < COUNTER_BITS;
    }

    private Stream<Sample> leftBehind() {
      return Stream.ofNullable(hasLeft(atHeal) ? atHeal : hasLeft(beforeHeal) ? beforeHeal : null);
    }
  }

  /** Follows the reported value of this name. */
  public CatchUpTracker(String name, long recoveryNanos) {
    this.name = name;
    this.recoveryNanos = recoveryNanos;
  }

  /** Receives the entries of a history in order. It ignores those of clients. */
  public void accept(Entry entry) {
    if (entry.actor() instanceof Actor.Client) {
      return;
    }
    if (entry.type() == EntryType.EVENT) {
      event(entry, Events.fields(entry));
    } else if (entry.actor() instanceof Actor.Nemesis) {
      faulted = true;
      // After a disk error, a node may stop until it is restarted.
      boolean leftFailed = Boolean.FALSE.equals(Events.fields(entry).get("restart"));
      if (DAMAGING.contains(entry.f()) || leftFailed) {
        damaged.addAll(Events.texts(Events.fields(entry), FaultFields.NODES));
      }
      restartClock(entry);
    }
  }

  private void event(Entry entry, Map<?, ?> fields) {
    String node = entry.actor().toString();
    switch (entry.f()) {
      case Events.RUN -> {
        voters = Voters.atStart(fields);
        unfit |= Boolean.FALSE.equals(fields.get(Events.OURS));
      }
      case Events.VOTERS -> voters = Voters.after(entry);
      case Events.STATE -> state(NodeState.of(entry));
      case Events.STARTED -> {
        down.remove(node);
        restartClock(entry);
      }
      case Events.DIED -> {
        down.add(node);
        Optional.ofNullable(replicas.get(node)).ifPresent(replica -> replica.kept = null);
      }
      case Events.LATE ->
          stalledNanos += fields.get("millis") instanceof Long millis ? millis * 1_000_000 : 0;
      case Events.HEALED -> {
        if (!faulted) {
          restartClock(entry);
        }
      }
      case Events.SERVING -> served = true;
      case Events.CRASH, Events.NOT_SERVING -> unfit = true;
      default -> {}
    }
  }

  private void restartClock(Entry entry) {
    heal = entry;
    stalledNanos = 0;
    for (Replica replica : replicas.values()) {
      replica.atHeal = replica.latest;
      replica.beforeHeal = replica.earlier;
      replica.kept = replica.kept == null ? null : replica.latest;
      replica.overdue = null;
    }
  }

  private void state(NodeState state) {
    unfit |= ++states >= NodeState.MOST_EVENTS;
    Sample now = Sample.of(state, name).orElse(null);
    if (now == null) {
      return;
    }
    Replica replica = replicas.computeIfAbsent(state.node(), _ -> new Replica());
    if (replica.latest != null && !replica.latest.value().equals(now.value())) {
      replica.earlier = replica.latest.isBelow(now) ? replica.latest : null;
    }
    replica.latest = now;
    replica.leads = state.leads();
    boolean early = heal == null || now.entry().time() - heal.time() <= recoveryNanos / 2;
    if (early || replica.kept == null || now.isBelow(replica.kept)) {
      replica.kept = now;
    }
    if (replica.overdue == null && isOverdue(now.entry().time())) {
      replica.overdue = now;
    }
  }

  private boolean isOverdue(long nanos) {
    return heal != null && nanos - heal.time() - stalledNanos - ANSWER_NANOS >= recoveryNanos;
  }

  /** The entry from which the recovery time counts; empty unless the whole cluster has served. */
  Optional<Entry> heal() {
    return Optional.ofNullable(heal).filter(_ -> served && !unfit && down.isEmpty());
  }

  Optional<Sample> target() {
    Comparator<Sample> order = Comparator.comparing(Sample::value);
    Stream<Sample> ofMajority =
        voters.stream()
            .flatMap(node -> Stream.ofNullable(replicas.get(node)))
            .flatMap(Replica::leftBehind)
            .sorted(order.reversed())
            .skip(voters.size() / 2)
            .limit(1);
    Stream<Sample> ofLeader =
        replicas.values().stream()
            .filter(replica -> replica.leads && replica.hasLeft(replica.atHeal))
            .flatMap(Replica::leftBehind)
            .min(order)
            .stream();
    return Stream.concat(ofMajority, ofLeader).max(order);
  }

  /** The nodes that must catch up: those that have ever reported a position, if undamaged. */
  List<String> nodes() {
    return replicas.keySet().stream().filter(node -> !damaged.contains(node)).toList();
  }

  /** The nodes that were below the target after the deadline. */
  List<Lag> late() {
    return nodes().stream().flatMap(node -> lag(node, replica(node).overdue).stream()).toList();
  }

  /** The nodes that are below the target at their latest answer. */
  List<Lag> behind() {
    return nodes().stream().flatMap(node -> lag(node, replica(node).latest).stream()).toList();
  }

  /** The nodes that have neither been seen at the target, nor been seen after the deadline. */
  List<String> undecided() {
    return nodes().stream().filter(this::isUndecided).toList();
  }

  private boolean isUndecided(String node) {
    Replica replica = replica(node);
    return replica.overdue == null
        && target().isPresent()
        && (replica.kept == null || lag(node, replica.latest).isPresent());
  }

  private Optional<Lag> lag(String node, @Nullable Sample own) {
    return own == null
        ? Optional.empty()
        : target().filter(own::isBelow).map(target -> new Lag(node, own, target));
  }

  private Replica replica(String node) {
    return replicas.computeIfAbsent(node, _ -> new Replica());
  }

  /** Whether the node's answer at this time must be recorded, even if it is the same as before. */
  public boolean needsAnswer(String node, long nanos) {
    return isOverdue(nanos) && replicas.containsKey(node) && isUndecided(node);
  }

  /** Whether a run that has done everything else must still wait for a node at this time. */
  public boolean isAwaited(long nanos) {
    return heal().isPresent()
        && !isOverdue(nanos - PATIENCE_NANOS)
        && late().isEmpty()
        && !undecided().isEmpty();
  }
}
