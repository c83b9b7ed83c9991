package dev.assay.checker.situation;

import dev.assay.checker.history.Entry;
import dev.assay.checker.history.OperationRecord;
import dev.assay.checker.lease.LockStates;
import dev.assay.checker.lease.LockStates.Hold;
import dev.assay.checker.situation.Situation.Length;
import dev.assay.checker.situation.Situation.Place;
import dev.assay.checker.situation.Situation.Reach;
import dev.assay.checker.situation.Situation.Who;
import dev.assay.checker.situation.Strike.Victim;
import dev.assay.history.fault.FaultKind;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** A proven fault while it lasts, and what has happened under it. */
final class Episode {
  /** After this many leases, a fault counts as long even if no rival has got the lock. */
  private static final int UNCONTESTED_LEASES = 3;

  /** A node that answers from its own copy does so within this time. */
  private static final long ANSWER_NANOS = 20_000_000;

  final Strike strike;
  private final RunFacts run;
  private final long sinceNanos;
  private final List<String> beneath;

  /** When each holder that it hit saw its lock go to another client. */
  private final Map<Integer, Long> overtakenNanos = new HashMap<>();

  /** When each client was last asked whether it holds its lock, among the calls that have ended. */
  private final Map<Integer, Long> askedNanos = new HashMap<>();

  /** Whether a node that it spared has acknowledged a write that began under it. */
  private boolean written;

  /** Whether a node that it spared has become the leader. */
  private boolean elected;

  private final Set<String> writtenKeys = new HashSet<>();

  /** When a node that it cut off had to reveal that it is out of date; 0 if there is none. */
  private long revealedNanos;

  Episode(RunFacts run, Strike strike, long sinceNanos, List<String> beneath, boolean hasClients) {
    this.run = run;
    this.strike = strike;
    this.sinceNanos = sinceNanos;
    this.beneath = beneath;
    boolean cutsClients = hasClients && strike.fault().equals(FaultKind.PARTITION.word());
    this.revealedNanos = cutsClients ? Long.MAX_VALUE : 0;
  }

  /**
   * Notes a request. If it is a read of {@code oneKey}, that key must have been written meanwhile.
   */
  void asked(Entry invocation, boolean oneKey) {
    boolean outdated = oneKey ? writtenKeys.contains(invocation.key()) : written;
    if (outdated && strike.nodes().contains(invocation.node())) {
      revealedNanos = Math.min(revealedNanos, invocation.time() + ANSWER_NANOS);
    }
  }

  void written(OperationRecord write) {
    boolean spared = !run.pinned() || !strike.nodes().contains(write.invoke().node());
    if (spared && write.invoke().time() >= sinceNanos) {
      written = true;
      writtenKeys.add(String.valueOf(write.invoke().key()));
    }
  }

  /** Notes the end of an {@code alive}, whatever its outcome. */
  void answered(int client, Entry invocation) {
    askedNanos.put(client, invocation.time());
  }

  void elected(String node) {
    elected |= !strike.nodes().contains(node);
  }

  void granted(Hold rival) {
    for (Victim victim : strike.victims()) {
      Hold hold = victim.part().hold();
      boolean due = rival.fromNanos() >= sinceNanos + run.lease().nanos() / 3;
      if (due
          && hold != null
          && hold.client() != rival.client()
          && hold.key().equals(rival.key())) {
        overtakenNanos.putIfAbsent(hold.client(), rival.fromNanos());
      }
    }
  }

  /** Whether it keeps nodes out that have missed an acknowledged write. */
  boolean leavesNodesBehind() {
    return removesNodes() && written;
  }

  /** Whether it has killed a holder whose lease still runs. */
  boolean leavesOrphan(long now) {
    return strike.kind() == FaultKind.CLIENT_KILL
        && now - sinceNanos < run.lease().nanos()
        && overtakenNanos.isEmpty()
        && victims().stream().anyMatch(it -> it.part().hold() != null);
  }

  boolean removesNodes() {
    return strike.removes() && !strike.nodes().isEmpty();
  }

  /** Whether it has had its consequence for a victim in this state, or no longer can. */
  boolean isDecided(Who who, Place place, long now) {
    List<Victim> victims =
        victims().stream().filter(it -> it.part().who() == who && it.part().isAt(place)).toList();
    return victims.isEmpty() || victims.stream().anyMatch(it -> outlasted(it, now));
  }

  /** A holder that has released its lock under the fault has not held it through the fault. */
  private List<Victim> victims() {
    return strike.victims().stream()
        .filter(it -> it.part().hold() == null || it.part().hold().end() != LockStates.End.RELEASED)
        .toList();
  }

  /**
   * Whether the fault has had its consequence. For data, other nodes have acknowledged a write, and
   * a node that is cut off has been asked since. With leases, a removed leader has a successor, and
   * the lease has ended; a holder has also lost its lock to a rival and had to notice that.
   */
  boolean outlasted(Victim victim, long now) {
    if (!isOfLease(victim)) {
      return written && now >= revealedNanos;
    }
    long lease = run.lease().nanosOrOfSession();
    long lasted = now - sinceNanos;
    Hold hold = victim.part().hold();
    if ((strike.needsSuccessor() && !written && !elected) || strike.delayNanos() < lease) {
      return false;
    }
    if (hold == null || !strike.removes() || strike.hitsAll()) {
      return lasted >= lease * 3 / 2;
    }
    return lasted >= UNCONTESTED_LEASES * lease + run.lease().noticeNanos()
        || (lasted >= lease && hasHadToNotice(hold));
  }

  private boolean isOfLease(Victim victim) {
    return victim.part().who() != Who.CLIENT
        || strike.kind().hitsClient()
        || Situation.stallsSessions(run.job(), strike.fault());
  }

  /** A paused holder can show what it believes only after the heal. */
  private boolean hasHadToNotice(Hold hold) {
    Long overtaken = overtakenNanos.get(hold.client());
    if (overtaken == null) {
      return false;
    }
    long lease = run.lease().nanos();
    long due = Math.max(overtaken, sinceNanos + lease) + run.lease().noticeNanos() + lease / 4;
    return hold.end() != LockStates.End.OPEN
        || strike.kind() == FaultKind.CLIENT_PAUSE
        || askedNanos.getOrDefault(hold.client(), 0L) > due;
  }

  /** Its situations, if it is healed now. */
  Set<Situation> situations(long now) {
    Set<Situation> all = new LinkedHashSet<>();
    for (Victim victim : victims()) {
      Part part = victim.part();
      Reach reach = victim.reach();
      Length length = length(victim, now);
      var single =
          new Situation(run.job(), part.who(), part.place(), reach, strike.fault(), length, "");
      all.add(single);
      beneath.forEach(lasting -> all.add(single.above(lasting)));
    }
    return all;
  }

  private Length length(Victim victim, long now) {
    if (outlasted(victim, now)) {
      return Length.LONG;
    }
    long lasted = now - sinceNanos;
    long lease = run.lease().nanos();
    boolean brief =
        isOfLease(victim) ? lasted >= lease / 3 && lasted <= lease : !written && !elected;
    return brief ? Length.SHORT : Length.ANY;
  }
}
