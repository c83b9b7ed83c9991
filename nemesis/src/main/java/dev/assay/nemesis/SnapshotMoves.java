package dev.assay.nemesis;

import static dev.assay.core.plan.Cue.ALL_READ;
import static dev.assay.core.plan.Cue.A_LEADER;
import static dev.assay.core.plan.Cue.IDLE_CLIENTS;
import static dev.assay.core.plan.Cue.SLOW_LINKS;
import static dev.assay.core.plan.Cue.WRITE_BURST;
import static dev.assay.core.plan.Cue.keysPerLeader;
import static dev.assay.core.plan.Cue.percentOfElection;
import static dev.assay.core.plan.Cue.watch;
import static dev.assay.core.plan.Cue.writes;
import static dev.assay.core.plan.Role.LEADER;

import dev.assay.core.plan.Cue;
import dev.assay.core.plan.Role;
import dev.assay.nemesis.StretchBuilder.Way;
import java.util.List;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;

/**
 * Writes a stretch of snapshot installations. In each round, a node misses more writes than the
 * others keep in their logs, and something else happens while it catches up.
 */
final class SnapshotMoves extends Moves {
  /** A return with its new connections and an installation has about this many events. */
  private static final int EVENTS = 48;

  private static final int DISK_EVENTS = 16;
  private static final int RENAMES = 3;

  /** A stretch has only as many rounds as cost about this many writes. */
  private static final int WRITES = 150;

  /** The most writes of one cue. Its deadline then allows for a slow machine. */
  private static final int CUE_WRITES = 100;

  private final Walks.Server server;
  private final boolean exact;
  private final Walks.Absence absence;

  /** Only an {@code exact} stretch waits for events, which needs virtual time. */
  SnapshotMoves(
      StretchBuilder steps,
      Walks.Server server,
      Walks.Absence absence,
      boolean exact,
      RandomGenerator random) {
    super(steps, random);
    this.server = server;
    this.absence = absence;
    this.exact = exact;
  }

  void write() {
    int rounds =
        absence.ballast() > 0
            ? 1
            : Math.clamp(WRITES / server.snapshots().writes(), 1, any(3, 4, 6));
    if (absence.ballast() > 0 && random.nextBoolean()) {
      // The node then has a large state of its own, which the snapshot must replace.
      steps.await(A_LEADER, Cue.ballast(Math.ceilDiv(absence.ballast(), 4)));
    }
    for (int round = 0; round < rounds; round++) {
      steps.await(keysPerLeader(any(2, 3, 6)), A_LEADER, writes(any(1, 2, 4)), IDLE_CLIENTS);
      // A name means the same node after any election. It is the leader now and then.
      Role behind = new Role(any("n1", "n2", "n3"));
      steps.heal(outrun(behind, random.nextInt(3) > 0));
      disturb(behind);
      steps.await(A_LEADER, percentOfElection(40), writes(1), ALL_READ);
      if (random.nextBoolean()) {
        // Only a restart shows what the installation has left on the disk.
        steps.heal(steps.remove(steps.crash(random.nextInt(3) == 0), behind));
        steps.await(A_LEADER, percentOfElection(40), writes(1), ALL_READ);
      }
    }
    relyOnEach();
  }

  /**
   * The leader needs each follower for a write. A new one would repair a node that it cannot use.
   */
  private void relyOnEach() {
    int minority = (server.nodes() - 1) / 2;
    for (int first : List.of(1, server.nodes() - minority)) {
      steps.await(Cue.SETTLED, IDLE_CLIENTS);
      List<Role> cut = IntStream.range(first, first + minority).mapToObj(Role::follower).toList();
      List<Integer> out = steps.takeOut(Way.CUT, cut);
      steps.await(writes(1));
      steps.heal(out);
    }
  }

  /**
   * Takes a node out until it needs a snapshot, and returns the faults that keep it out. A leader
   * may keep its log for a follower that it knows to be behind, unless it is {@code restarted}.
   */
  private List<Integer> outrun(Role victim, boolean restarted) {
    Way way =
        steps.prefer(any(Way.CUT, Way.CUT, Way.CUT, Way.CUT, Way.PAUSE, Way.KILL), List.of(victim));
    List<Integer> absent = steps.remove(way, victim);
    steps.await(A_LEADER, writes(1));
    if (restarted) {
      steps.heal(steps.remove(Way.KILL, LEADER));
      steps.await(A_LEADER, writes(1));
    }
    if (absence.ballast() > 0) {
      steps.await(Cue.ballast(absence.ballast()));
    }
    if (absence.quietSeconds() > 0) {
      steps.await(Cue.quiet(absence.quietSeconds()), A_LEADER, writes(2));
    }
    if (!absence.outruns()) {
      awaitSnapshots();
    }
    steps.await(IDLE_CLIENTS, any(SLOW_LINKS, IDLE_CLIENTS));
    if (way != Way.KILL && !server.datagrams()) {
      // Its connections hold the entries that it has missed.
      steps.heal(steps.reset(victim, List.of(LEADER)));
    }
    return absent;
  }

  private void awaitSnapshots() {
    if (server.snapshots().known()) {
      steps.await(WRITE_BURST);
      for (int left = server.snapshots().writes(); left > 0; left -= CUE_WRITES) {
        steps.await(writes(Math.min(left, CUE_WRITES)));
      }
    } else {
      // A server may keep the log since several snapshots.
      for (int snapshots = any(2, 2, 3); snapshots > 0; snapshots--) {
        steps.await(StretchBuilder.COMPACTION, writes(2));
      }
    }
  }

  private void disturb(Role behind) {
    Disturbance disturbance = new Disturbance(steps, server, exact, random);
    for (int times = any(1, 1, 2); times > 0; times--) {
      disturbance.at(someEvent(), List.of(A_LEADER, percentOfElection(100)), behind, List.of());
    }
  }

  /**
   * The clients are idle, so the disk calls that follow are mostly those of the installation. Its
   * renames are the steps at which the new state replaces the old.
   */
  private Cue someEvent() {
    return any(
        Cue.watchRenames(1 + random.nextInt(RENAMES)),
        Cue.watchDisks(1 + random.nextInt(DISK_EVENTS)),
        watch(1 + random.nextInt(any(EVENTS / 4, EVENTS / 2, EVENTS))));
  }
}
