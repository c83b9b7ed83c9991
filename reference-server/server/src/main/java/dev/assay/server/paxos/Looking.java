package dev.assay.server.paxos;

import dev.assay.server.env.Env;
import dev.assay.server.replication.Timers;
import java.util.TreeMap;

/**
 * The role of a node without a leader. After a random delay it asks whether the others would follow
 * it (pre-vote), and runs for leader only if a majority would, so an isolated node does not disturb
 * the rest with ever greater numbers. Competing proposers back off further each time.
 */
final class Looking implements Role {
  private static final int LONGEST = 3;

  private final Paxos paxos;
  private final Env env;
  private final Timers timers;
  private final TreeMap<Integer, Long> willing = new TreeMap<>();
  private boolean asking;

  /** The node that was granted a pre-vote, and until when no other node gets one. */
  private int preferred;

  private long preferredUntil;

  Looking(Paxos paxos) {
    this.paxos = paxos;
    this.env = paxos.env();
    this.timers = new Timers(env);
    this.preferredUntil = env.nanos();
  }

  @Override
  public void begin() {
    paxos.readMembers();
    env.trace("looking", paxos.slots().promised());
    if (paxos.settings().voters().size() == 1 && paxos.mayLead()) {
      paxos.lead();
    } else {
      askAgain();
    }
  }

  private void askAgain() {
    timers.after(
        patience(),
        () -> {
          askAgain();
          ask();
        });
  }

  /** An eighth to a quarter of a tick, doubled after each failure. */
  private long patience() {
    long longest = (paxos.settings().tickNanos() / 4) << Math.min(paxos.failures(), LONGEST);
    return longest / 2 + Math.floorMod(env.random(), longest / 2 + 1);
  }

  /** Observers ask too, which announces them to a leader. */
  private void ask() {
    if (env.nanos() - preferredUntil < 0) {
      return;
    }
    asking = paxos.mayLead();
    willing.clear();
    for (int voter : paxos.settings().voters()) {
      if (voter != paxos.self()) {
        paxos.call(Call.Kind.ASK, voter, paxos.slots().promised());
      }
    }
  }

  @Override
  public void called(Call call) {
    switch (call.kind()) {
      case ASK -> asked(call);
      case FREE -> {
        willing.put(call.node(), call.number());
        if (asking && willing.size() + 1 >= paxos.settings().quorum()) {
          paxos.lead();
        }
      }
      case PREPARE, REFUSE -> {}
    }
  }

  private void asked(Call call) {
    if (!paxos.votes(call.node()) || !paxos.votes(paxos.self())) {
      return;
    }
    long chosen = paxos.slots().chosen();
    boolean another = env.nanos() - preferredUntil < 0 && preferred != call.node();
    boolean better =
        (asking && call.chosen() == chosen) ? call.node() > paxos.self() : call.chosen() >= chosen;
    if (better && !another) {
      preferred = call.node();
      preferredUntil = env.nanos() + paxos.settings().tickNanos() / 2;
      asking = false;
      paxos.call(Call.Kind.FREE, call.node(), paxos.slots().promised());
    } else if (!asking && !another && paxos.mayLead()) {
      ask();
    }
  }

  @Override
  public boolean free() {
    return true;
  }

  @Override
  public void end() {
    timers.cancelAll();
  }

  @Override
  public void fired(long token) {
    timers.fired(token);
  }

  @Override
  public String mode() {
    return "looking";
  }
}
