package dev.assay.server.zab;

import dev.assay.server.env.Env;
import dev.assay.server.replication.Timers;

/**
 * A node's role: {@link Election}, {@link Follower} or {@link Leader}. This base class is the role
 * of a node that is still recovering: it closes new links and ignores everything else.
 */
class Role {
  final Zab zab;
  final Env env;
  final Timers timers;

  Role(Zab zab) {
    this.zab = zab;
    this.env = zab.env();
    this.timers = new Timers(env);
  }

  void begin() {}

  /** Releases links and timers. */
  void end() {
    timers.cancelAll();
  }

  /** Wraps a callback so that it does nothing once this role has ended. */
  final Runnable unlessEnded(Runnable action) {
    return () -> {
      if (zab.plays(this)) {
        action.run();
      }
    };
  }

  void notified(Notification said) {}

  /** Sends this node's state and a vote to another node. */
  final void sendVote(int peer, Vote vote) {
    Notification own = new Notification(zab.self(), state(), zab.round(), vote);
    env.datagram(peer, zab.guard().tagged(own.toBytes()));
  }

  /** Names the leader to a node that is looking for one. */
  final void answer(Notification said, int leader) {
    if (said.state() == Notification.State.LOOKING) {
      sendVote(said.sender(), zab.voteFor(leader));
    }
  }

  void linkUp(long link) {
    env.closeLink(link);
  }

  void linkAccepted(long link) {
    env.closeLink(link);
  }

  void linkDown(long link) {}

  void received(long link, Message message) {}

  void submit(byte[] request) {}

  void barrier(long token) {}

  void aside(byte[] message) {}

  /** The state that it reports in election messages. */
  Notification.State state() {
    return Notification.State.LOOKING;
  }

  /** The mode in {@link dev.assay.server.broadcast.AtomicBroadcast.Status}. */
  String mode() {
    return "looking";
  }

  /** The log is durable through an entry that this role appended. */
  void durable(long zxid) {}

  /** Not a lambda, since the fast compiler's code calls into the JVM to allocate one. */
  record Durable(Role role, long zxid) implements Runnable {
    @Override
    public void run() {
      role.durable(zxid);
    }
  }
}
