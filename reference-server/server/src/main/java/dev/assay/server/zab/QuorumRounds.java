package dev.assay.server.zab;

import java.util.ArrayList;
import java.util.List;

/**
 * Heartbeats, and the quorum rounds that ride on them. A round is confirmed once a quorum has
 * answered a ping sent after the round was requested. Those nodes then still followed this leader,
 * so no other leader had been established, and nothing unknown to this leader had been committed.
 * ZooKeeper answers a sync without this check (ZOOKEEPER-1675).
 */
class QuorumRounds {
  private final Leader leader;
  long round;

  /** Rounds requested after the last ping was sent. */
  private List<Runnable> waiting = new ArrayList<>();

  /** Rounds requested before the ping of {@link #asked} was sent. */
  private List<Runnable> inFlight = new ArrayList<>();

  private long asked;

  QuorumRounds(Leader leader) {
    this.leader = leader;
  }

  void ask(Runnable confirmed) {
    waiting.add(confirmed);
    if (inFlight.isEmpty()) {
      next();
    }
  }

  int pending() {
    return waiting.size() + inFlight.size();
  }

  private void next() {
    inFlight = waiting;
    waiting = new ArrayList<>();
    beat();
    asked = round;
    confirm();
  }

  /** Sends a ping to every learner. */
  void beat() {
    round++;
    for (Learner learner : leader.followers()) {
      leader.send(learner, new Message.Ping(round));
    }
  }

  void pong(Learner learner, long answered) {
    learner.pongRound = Math.max(learner.pongRound, answered);
    confirm();
  }

  /** The learners whose answers count. */
  List<Learner> confirming() {
    return leader.voters();
  }

  private void confirm() {
    long answers =
        confirming().stream()
            .filter(learner -> learner.acknowledgedNewLeader() && learner.pongRound >= asked)
            .count();
    if (inFlight.isEmpty() || answers + 1 < leader.quorum()) {
      return;
    }
    List<Runnable> done = inFlight;
    inFlight = new ArrayList<>();
    done.forEach(Runnable::run);
    if (!waiting.isEmpty() && inFlight.isEmpty()) {
      next();
    }
  }
}
