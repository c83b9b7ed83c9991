package dev.assay.server.paxos;

import java.util.ArrayList;
import java.util.List;

/**
 * Asks a quorum whether it still follows this leader. It does if it answers a ping that was sent
 * after the question; then no other leader was established before that, and this one knows of all
 * that was chosen until then. Many questions share a ping.
 */
class Rounds {
  private final Leading leader;
  private List<Runnable> next = new ArrayList<>();
  private List<Runnable> asked = new ArrayList<>();
  private long askedIn;
  long round;

  Rounds(Leading leader) {
    this.leader = leader;
  }

  void ask(Runnable confirmed) {
    next.add(confirmed);
    if (asked.isEmpty()) {
      begin();
    }
  }

  private void begin() {
    asked = next;
    next = new ArrayList<>();
    leader.ping();
    askedIn = round;
    answered();
  }

  /** The number of a new ping. */
  long ping() {
    return ++round;
  }

  int pending() {
    return asked.size() + next.size();
  }

  /** Someone has answered a ping. */
  void answered() {
    while (!asked.isEmpty() && leader.confirmedBy(askedIn) >= leader.quorum()) {
      List<Runnable> done = asked;
      asked = new ArrayList<>();
      done.forEach(Runnable::run);
      if (asked.isEmpty() && !next.isEmpty()) {
        begin();
      }
    }
  }
}
