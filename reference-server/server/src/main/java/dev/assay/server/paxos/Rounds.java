package dev.assay.server.paxos;

import java.util.ArrayList;
import java.util.List;

/**
 * Confirms that a quorum still follows this leader, by its answers to a ping sent after the
 * request. Then no other leader was established before the request, and this one knows all that was
 * chosen until then. Many requests share a ping.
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

  /** Called when a node has answered a ping. */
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
