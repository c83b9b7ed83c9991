package dev.assay.core.steer;

import static dev.assay.core.steer.Steering.MILLI;

import dev.assay.core.fault.Activity;
import dev.assay.core.fault.FaultAction.Link;
import dev.assay.core.view.Pace;
import dev.assay.history.fault.FaultKind;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * Each method starts a cue, and returns the test of whether it is over. Every wait is bounded by
 * the server's own pace.
 */
public final class CueWaits {
  /** Long enough to ask a node for its status and cut its links while a message travels. */
  private static final long LAG_NANOS = 8 * MILLI;

  /** An election may need several rounds. */
  private static final int MOST_ELECTIONS = 5;

  /** The least time allowed per write. A server with slow elections gets more. */
  private static final long WRITE_NANOS = 5 * MILLI;

  /** A usual timeout of requests between nodes, with a margin. */
  private static final long RESEND_NANOS = 2_500 * MILLI;

  public static final long SECOND = 1_000 * MILLI;

  /** The time allowed for each write of a ballast. */
  public static final long BALLAST_WRITE_NANOS = 50 * MILLI;

  /** A ballast moves to this many new keys, this many times. The final reads need each key. */
  private static final int BALLAST_KEYS = 4;

  private static final int BALLAST_PARTS = 16;

  private CueWaits() {}

  /** A cue without a number. */
  public interface Plain {
    BooleanSupplier start(Steering run);
  }

  /** A cue with a number. */
  public interface Counted {
    BooleanSupplier start(Steering run, int number);
  }

  public static BooleanSupplier leader(Steering run) {
    if (!run.view.leader().equals(run.fixedLeader)) {
      run.fixedLeader = null;
    } else if (isLeaderOut(run)) {
      return () -> true;
    }
    return run.inTurn(
        List.of(() -> election(run), () -> run.view.isLed() ? () -> true : noElection(run)));
  }

  private static BooleanSupplier noElection(Steering run) {
    if (run.limits.failoverNanos() == 0 && !run.elections.pace().measured() && isLeaderOut(run)) {
      run.fixedLeader = run.view.leader();
    }
    return Settling.outlastStall(run);
  }

  /** Whether the other nodes have a quorum without the leader. */
  private static boolean isLeaderOut(Steering run) {
    return run.view.reach().hasQuorum() && !run.view.reach().reachesQuorum(run.view.leader());
  }

  /** The first election follows a cut if possible, which takes longer to detect than a crash. */
  private static BooleanSupplier election(Steering run) {
    Pace election = run.elections.pace();
    if (run.firstElectionNanos == 0 && election.measured()) {
      run.firstElectionNanos = election.nanos();
    }
    long usual = MOST_ELECTIONS * Math.max(run.firstElectionNanos, run.patienceNanos());
    long most = run.limits.electionNanos();
    return run.within(
        election.measured() ? Math.min(usual, 2 * most) : most,
        () -> run.view.isLed() || !run.view.reach().hasQuorum());
  }

  public static BooleanSupplier campaign(Steering run) {
    List<Link> between =
        links(run).stream()
            .filter(link ->
                run.view.reach().runs(link.from())
                    && !List.of(link.from(), link.to()).contains(run.view.leader()))
            .toList();
    List<Long> before = between.stream().map(run.traffic::sent).toList();
    // Earlier messages are probably those of the transport.
    long earliest = run.driver.now() + run.electionNanos() / 2;
    return run.within(
        run.electionNanos() * 3 / 2,
        () ->
            run.driver.now() >= earliest
                && IntStream.range(0, between.size())
                    .allMatch(at -> run.traffic.sent(between.get(at)) > before.get(at)));
  }

  /** A message may take several packets, so a run of deliveries on one link counts once. */
  public static BooleanSupplier messages(Steering run, int count) {
    List<Link> links = links(run);
    LongSupplier hops =
        new LongSupplier() {
          private final long[] delivered =
              links.stream().mapToLong(run.traffic::delivered).toArray();
          private int lastLink = -1;
          private long seen;

          @Override
          public long getAsLong() {
            for (int at = 0; at < delivered.length; at++) {
              long now = run.traffic.delivered(links.get(at));
              if (now > delivered[at] && at != lastLink) {
                lastLink = at;
                seen++;
              }
              delivered[at] = now;
            }
            return seen;
          }
        };
    return counted(run, hops, count, run.view.isLed() ? 1 : 2);
  }

  /** A wait of more than one election is meant to outlast the nodes' timeouts. */
  public static BooleanSupplier time(Steering run, int percent) {
    long whole = Math.max(run.electionNanos(), percent > 100 ? run.firstElectionNanos : 0);
    return run.within(whole * percent / 100, () -> false);
  }

  public static BooleanSupplier writes(Steering run, int count) {
    long[] written = {0};
    Supplier<BooleanSupplier> acknowledged =
        () -> {
          run.clients.wanted.quota(count, run.driver.now());
          long each = Math.max(WRITE_NANOS, run.electionNanos() / 100);
          return run.within(
              Math.max(RESEND_NANOS, count * each) + run.patienceNanos(),
              counted(run, () -> written[0] = run.clients.wanted.acknowledged(), count, 2));
        };
    return run.inTurn(
        List.of(acknowledged, () -> written[0] > 0 ? () -> true : Settling.outlastStall(run)));
  }

  public static BooleanSupplier resent(Steering run) {
    run.clients.wanted.quota(1, run.driver.now());
    return run.within(
        RESEND_NANOS + run.patienceNanos(),
        () -> run.clients.wanted.acknowledged() > 0 || !run.view.isLed());
  }

  public static BooleanSupplier tail(Steering run, int count) {
    run.clients.wanted.tail(count);
    return run.within(
        LAG_NANOS + Math.min(run.clients.blocked.latencyNanos(), 3 * LAG_NANOS),
        () -> run.view.reach().isDead(run.view.leader()));
  }

  /** Only the first reads race with messages, so the others need no lag. */
  public static BooleanSupplier reads(Steering run) {
    run.clients.mix(Mix.READONLY);
    BooleanSupplier read =
        run.within(run.patienceNanos(), () -> run.clients.checked(run.view.leader()));
    return () -> {
      boolean over = read.getAsBoolean();
      run.traffic.lag(over || !run.clients.nodes.leaderAnswers() ? run.lagNanos : 0);
      return over;
    };
  }

  public static BooleanSupplier check(Steering run) {
    run.clients.mix(Mix.READONLY);
    return run.within(run.patienceNanos() / 2, run.clients::checked);
  }

  public static BooleanSupplier reconnect(Steering run) {
    return Settling.outlastDeadConnection(run);
  }

  public static BooleanSupplier settle(Steering run) {
    return recover(run, true);
  }

  /**
   * Reads from all nodes of the healed cluster, and waits until it acknowledges a write.
   *
   * @param rollCall see {@link ClientSteering#check}
   */
  public static BooleanSupplier recover(Steering run, boolean rollCall) {
    if (run.view.isRunning(FaultKind.MEMBERSHIP)) {
      BooleanSupplier changed = () -> !run.view.isRunning(FaultKind.MEMBERSHIP);
      return run.inTurn(List.of(() -> changed, () -> recover(run, rollCall)));
    }
    long since = run.driver.now();
    run.events.unwatch();
    run.lag(0);
    run.clients.check(rollCall);
    run.elections.askSoon(run.view.voters());
    return run.inTurn(
        List.of(
            () -> election(run),
            () -> check(run),
            () -> Settling.votesGiven(run),
            () -> Settling.served(run),
            () -> Settling.allUp(run, since)));
  }

  public static Plain mix(Mix mix) {
    return run -> {
      run.clients.mix(mix);
      return () -> true;
    };
  }

  public static BooleanSupplier burst(Steering run) {
    run.lag(0);
    return mix(Mix.BURST).start(run);
  }

  public static BooleanSupplier keys(Steering run, int count) {
    run.clients.keys(count);
    return () -> true;
  }

  public static BooleanSupplier lag(Steering run) {
    run.lag(Math.clamp(run.electionNanos() / 100, LAG_NANOS, 4 * LAG_NANOS));
    return () -> true;
  }

  public static BooleanSupplier watch(Steering run, int number) {
    run.events.watch(number);
    return () -> true;
  }

  public static BooleanSupplier disk(Steering run, int number) {
    run.events.watch(number, it -> !it.isMessage());
    return () -> true;
  }

  public static BooleanSupplier rename(Steering run, int number) {
    run.events.watch(number, it -> it.kind() == Activity.Kind.REPLACEMENT);
    return () -> true;
  }

  /** The cues since the watch have caused whatever was to come, so this one waits only briefly. */
  public static BooleanSupplier event(Steering run) {
    return run.inTurn(
        List.of(
            () -> run.within(run.electionNanos() / 10, () -> false),
            () -> {
              run.events.unwatch();
              return () -> true;
            }));
  }

  public static BooleanSupplier hit(Steering run) {
    run.skipsNext = !run.events.hasOccurred();
    run.events.unwatch();
    return () -> true;
  }

  public static BooleanSupplier compaction(Steering run, int mostWrites) {

    long before = run.events.replacements();
    var _ = burst(run);
    run.clients.wanted.quota(mostWrites, run.driver.now());
    BooleanSupplier written = counted(run, run.clients.wanted::acknowledged, mostWrites, 2);
    return () -> {
      boolean came = run.events.replacements() > before;
      if (came || run.clients.wanted.acknowledged() >= mostWrites) {
        run.events.awaitedCompaction(came, run.clients.wanted.acknowledged());
      }
      return came || written.getAsBoolean();
    };
  }

  /** New keys make the state grow, and not only the log. */
  public static BooleanSupplier ballast(Steering run, int count) {
    var _ = burst(run);
    run.clients.wanted.quota(count, run.driver.now());
    BooleanSupplier written =
        run.within(
            count * BALLAST_WRITE_NANOS + run.patienceNanos(),
            counted(run, run.clients.wanted::acknowledged, count, 2));
    long[] part = {-1};
    return () -> {
      long now = run.clients.wanted.acknowledged() * BALLAST_PARTS / Math.max(1, count);
      boolean over = written.getAsBoolean();
      if (over) {
        run.clients.mix(Mix.IDLE);
      } else if (now > part[0]) {
        part[0] = now;
        run.clients.keys(BALLAST_KEYS);
      }
      return over;
    };
  }

  public static BooleanSupplier quiet(Steering run, int seconds) {
    run.clients.mix(Mix.IDLE);
    run.clients.backoff.rest(run.driver.now() + seconds * SECOND);
    return run.within(seconds * SECOND, () -> false);
  }

  public static BooleanSupplier acted(Steering run) {
    return run.within(2 * run.patienceNanos(), () -> !run.view.isRunning(FaultKind.ACTION));
  }

  /** The nemesis' deadline ends it. */
  public static BooleanSupplier changed(Steering run) {
    return () -> run.isHurried() || !run.view.isRunning(FaultKind.MEMBERSHIP);
  }

  public static BooleanSupplier patient(Steering run) {
    run.clients.blocked.spareOpenWrites();
    return () -> true;
  }

  /** The operations' timeout ends it. A further write could hide that one was applied twice. */
  public static BooleanSupplier answers(Steering run) {
    run.clients.mix(Mix.READONLY);
    return run.inTurn(
        List.of(
            () -> () -> run.isHurried() || !run.clients.blocked.hasSparedWrites(),
            () -> {
              run.clients.unread.changed();
              return () -> true;
            }));
  }

  public static BooleanSupplier sweep(Steering run) {
    run.lag(0);
    run.clients.mix(Mix.READONLY);
    String leader = run.view.leader();
    run.clients.unread.all(leader);
    BooleanSupplier reading =
        counted(run, () -> -run.clients.unread.count(leader), Integer.MAX_VALUE, 1);
    return () -> run.clients.checked(leader) || reading.getAsBoolean();
  }

  /** Over when a counter has grown by {@code count}, or has stood still for too long. */
  private static BooleanSupplier counted(
      Steering run, LongSupplier counter, int count, int patience) {
    long first = counter.getAsLong();
    return new BooleanSupplier() {
      private long last = first;
      private long sinceNanos = run.driver.now();

      @Override
      public boolean getAsBoolean() {
        long now = counter.getAsLong();
        sinceNanos = now == last ? sinceNanos : run.driver.now();
        last = now;
        return run.isHurried()
            || now - first >= count
            || run.driver.now() - sinceNanos >= patience * run.patienceNanos();
      }
    };
  }

  private static List<Link> links(Steering run) {
    List<String> voters = run.view.voters();
    return voters.stream()
        .flatMap(
            from -> voters.stream().filter(to -> !to.equals(from)).map(to -> new Link(from, to)))
        .toList();
  }
}
