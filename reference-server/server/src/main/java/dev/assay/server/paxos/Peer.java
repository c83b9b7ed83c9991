package dev.assay.server.paxos;

import dev.assay.server.env.Env;
import java.util.Iterator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A node that has promised a leader its number, as that leader sees it. */
final class Peer {
  final int node;
  final boolean votes;
  private final Env env;
  private final long link;

  /** What it had accepted, until the leader has made its proposals. */
  List<Message.Open> accepted;

  /** The messages with values that it has not answered. */
  final Window unanswered;

  /** It was told that all up to here is chosen. */
  long told;

  /** It lacks what is in this slot, and may ask for it. */
  long needed = Long.MAX_VALUE;

  long lastHeard;
  long round;

  /** The latest ping at the time when it joined, or last asked for missing slots. */
  long behindIn;

  /** The rest of the state that it is sent; null when it is sent none. */
  @Nullable Iterator<byte[]> snapshot;

  Shown shown = new Shown(0, 0);

  Peer(Paxos paxos, long link, Message.Promise promise) {
    this.env = paxos.env();
    this.link = link;
    this.node = promise.node();
    this.votes = paxos.votes(node);
    this.unanswered = new Window(paxos.settings().budget().windowBytes());
    this.accepted = promise.accepted();
    this.lastHeard = env.nanos();
  }

  /** A node that is behind asks for more before it answers a later ping. */
  boolean synced() {
    return snapshot == null && round > behindIn;
  }

  void send(Message message) {
    env.send(link, message.toBytes());
  }

  /** Values, or only what is chosen. */
  void send(Message.Accept accept, byte[] bytes) {
    if (!accept.values().isEmpty()) {
      unanswered.add(accept.first(), accept.values());
    }
    told = accept.chosen();
    env.send(link, bytes);
  }
}
