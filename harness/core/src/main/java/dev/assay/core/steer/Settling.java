package dev.assay.core.steer;

import dev.assay.core.view.Reachability;
import dev.assay.history.fault.DeadConnection;
import java.util.List;
import java.util.function.BooleanSupplier;

/** The waits for a cluster that must serve. They last as long as its claims allow. */
final class Settling {
  private static final long SECOND = 1_000_000_000;

  /** Further operations would not end a wait that only runs towards its deadline. */
  private static final int ENOUGH_WRITES = 3;

  private Settling() {}

  /**
   * After a cue has brought no leader or no write: if the cluster must serve, changes nothing until
   * it does or its deadline has passed. The next fault would hide a cluster that is stuck.
   */
  static BooleanSupplier outlastStall(Steering run) {
    boolean faulty = !run.view.reach().isWhole();
    long failover = run.limits.failoverNanos();
    boolean claimed =
        !faulty
            || (failover > 0 && run.view.reach().sparesQuorum() && run.clients.nodes.allAnswered());
    if (!claimed || run.isHurried() || run.elections.count() == 0 || run.clients.selfPaced) {
      return () -> true;
    }
    if (faulty && run.driver.now() < run.votesDueNanos) {
      run.lacksVotes = true;
      return () -> true;
    }
    Mix mix = run.clients.mix();
    BooleanSupplier written =
        written(run, faulty ? failover * 3 / 2 + SECOND : run.limits.recoveryNanos());
    if (faulty) {
      // A leader that cannot commit may still answer reads.
      run.clients.mix(Mix.BURST);
      run.stalled.accept(true);
    }
    return () -> {
      boolean ended = written.getAsBoolean();
      if (ended) {
        run.clients.mix(mix);
      }
      if (ended && faulty) {
        run.stalled.accept(false);
      }
      return ended;
    };
  }

  /**
   * After a stall that a new member's missing vote may explain, leaves the healed cluster alone for
   * its recovery time. The next stall then counts.
   */
  static BooleanSupplier votesGiven(Steering run) {
    if (!run.lacksVotes || !run.view.reach().isWhole()) {
      return () -> true;
    }
    run.lacksVotes = false;
    run.clients.mix(Mix.IDLE);
    return run.within(run.limits.recoveryNanos(), () -> false);
  }

  /**
   * Waits until the nodes serve despite a dead connection, or the server should long have noticed
   * that. Each node is awaited if each has answered before.
   */
  static BooleanSupplier outlastDeadConnection(Steering run) {
    Reachability reach = run.view.reach();
    boolean claimed =
        (run.limits.failoverNanos() > 0 && run.driver.now() >= run.votesDueNanos)
            || run.view.voters().stream().allMatch(reach::reachesQuorum);
    boolean due = reach.hasDeadConnection() && reach.hasQuorum() && claimed;
    if (!due || run.isHurried() || run.clients.selfPaced) {
      return () -> true;
    }
    boolean each = run.clients.nodes.allAnswered() && !run.view.cluster().clientsFollowLeader();
    if (each) {
      run.clients.check(false);
    }
    // Requests that were under way may still be answered at first.
    long limit = DeadConnection.patienceNanos(run.limits.recoveryNanos()) + 10 * SECOND;
    long deadline = run.driver.now() + limit;
    Mix mix = run.clients.mix();
    BooleanSupplier written = written(run, limit);
    run.clients.backoff.begin(run.driver.now(), limit);
    return () -> {
      boolean served = written.getAsBoolean() && (!each || run.clients.nodes.majorityAnswered());
      if (!served && run.driver.now() > deadline) {
        run.giveUp("a node did not serve again after a connection had died", false);
      }
      boolean over = served || run.mustEnd();
      run.clients.mix(over ? mix : Mix.USUAL);
      return over;
    };
  }

  /** Waits for a write, and briefly for all clients. Under a fault, the cluster need not serve. */
  static BooleanSupplier served(Steering run) {
    if (!run.view.reach().isWhole()) {
      return () -> true;
    }
    long since = run.driver.now();
    run.clients.keys(1);
    run.view.reach().settled();
    if (run.clients.selfPaced) {
      return passedOn(run);
    }
    BooleanSupplier written = written(run, run.limits.recoveryNanos());
    long enough = run.clients.wanted.acknowledged() + ENOUGH_WRITES;
    return () -> {
      boolean over =
          written.getAsBoolean()
              && (!run.obstacle().isEmpty()
                  || run.clients.ready(since)
                  || run.driver.now() - since > run.patienceNanos()
                  || !run.hasTime(0));
      if (run.clients.backoff.isEnabled() && run.clients.hidesFollowers()) {
        run.clients.mix(over || run.clients.wanted.acknowledged() < enough ? Mix.USUAL : Mix.IDLE);
      }
      return over;
    };
  }

  /**
   * Waits until a lock has been released and granted. If that takes too long, the checkers of
   * leases decide whether it had to happen, and further faults must not excuse it.
   */
  private static BooleanSupplier passedOn(Steering run) {
    run.clients.mix(Mix.USUAL);
    run.clients.wanted.quota(2, run.driver.now());
    long deadline =
        run.driver.now() + run.limits.recoveryNanos() + 2 * run.view.clients().leaseNanos();
    return () -> {
      if (run.driver.now() > deadline) {
        run.giveUp("no lock was passed on after all faults were healed", false);
      }
      return !run.clients.wanted.isOpen() || run.mustEnd();
    };
  }

  /**
   * Clients that follow the leader are answered while their own node is still down. The next fault
   * would then leave no majority, and {@code progress} would blame the server.
   */
  static BooleanSupplier allUp(Steering run, long askedSinceNanos) {
    long deadline = run.driver.now() + run.limits.recoveryNanos();
    return () -> {
      List<String> down = run.view.down(run.view.voters(), askedSinceNanos);
      if (down.isEmpty() || !run.view.reach().isWhole() || !run.view.reportsRoles()) {
        return true;
      }
      if (run.driver.now() > deadline) {
        run.giveUp(String.join(" and ", down) + " stayed down after all faults were healed", true);
      }
      return run.isStuck();
    };
  }

  /** Lets the clients work until a write is acknowledged, and ends the stretches at the limit. */
  private static BooleanSupplier written(Steering run, long limitNanos) {
    long before = run.clients.wanted.acknowledged();
    long since = run.driver.now();
    boolean whole = run.view.reach().isWhole();
    run.clients.mix(Mix.USUAL);
    // Under a fault, a client that holds back could make a failover look late.
    if (whole) {
      run.clients.backoff.begin(since, limitNanos);
    }
    return () -> {
      boolean written = run.clients.wanted.acknowledged() > before;
      long waited = run.driver.now() - since;
      run.clients.nodes.blind(
          !written && waited > Math.min(2 * run.patienceNanos(), limitNanos / 3));
      if (!written && waited > limitNanos) {
        run.giveUp(
            whole
                ? "the cluster acknowledged no write after all faults were healed"
                : "a connected majority acknowledged no write",
            whole);
      }
      return written || !run.obstacle().isEmpty();
    };
  }
}
