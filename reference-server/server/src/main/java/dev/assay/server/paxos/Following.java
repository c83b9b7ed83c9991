package dev.assay.server.paxos;

import dev.assay.server.env.Env;
import dev.assay.server.log.SnapshotFileWriter;
import dev.assay.server.replication.ReplicationSettings;
import dev.assay.server.replication.Timers;
import java.util.ArrayDeque;
import org.jspecify.annotations.Nullable;

/**
 * The role of a node that has promised a number to its leader. It fetches missing slots one piece
 * at a time, so nothing piles up on either side, however long it was away.
 */
final class Following implements Role {
  private static final long NO_LINK = -1;
  private static final long UNKNOWN = -1;

  private final Paxos paxos;
  private final Env env;
  private final Slots slots;
  private final Timers timers;
  private final int leader;
  private final long number;
  private final long begun;
  private long link = NO_LINK;
  private boolean up;
  private long lastHeard;

  /** Everything up to here is chosen or accepted under this leader's number. */
  private long complete;

  /** The last slot that the leader has announced. */
  private long last;

  /** The slot that must be learned before this node serves. */
  private long target = UNKNOWN;

  private boolean serving;

  /** The requested slot, until it or a snapshot arrives. */
  private long asked = UNKNOWN;

  private @Nullable SnapshotFileWriter incoming;
  private final ArrayDeque<Message.BarrierDone> barriers = new ArrayDeque<>();

  Following(Paxos paxos, int leader, long number) {
    this.paxos = paxos;
    this.env = paxos.env();
    this.slots = paxos.slots();
    this.timers = new Timers(env);
    this.leader = leader;
    this.number = number;
    this.begun = env.nanos();
    this.lastHeard = begun;
  }

  @Override
  public void begin() {
    env.trace("following", number);
    timers.every(paxos.settings().tickNanos() / 2, this::giveUpOnSilence);
    // Durable first: the promise, before PROMISE.
    slots.whenDurable(() -> {
      if (paxos.plays(this)) {
        lastHeard = env.nanos();
        link = env.connect(leader);
      }
    });
  }

  boolean follows(int node, long prepared) {
    return node == leader && prepared == number;
  }

  boolean follows(int node) {
    return node == leader;
  }

  /** Whether a snapshot is being received. */
  boolean installing() {
    return incoming != null;
  }

  private void giveUpOnSilence() {
    if (!installing()) {
      paxos.recordChosen();
    }
    ReplicationSettings settings = paxos.settings();
    boolean waiting = link != NO_LINK && incoming == null;
    long ticks = waiting ? settings.syncLimit() : settings.initLimit();
    boolean late =
        target == UNKNOWN && silence(begun) > settings.initLimit() * settings.tickNanos();
    if (late || silence(lastHeard) > ticks * settings.tickNanos()) {
      paxos.look();
    }
  }

  private long silence(long since) {
    return env.nanos() - since;
  }

  /** False while the leader is healthy; a leader that is slow to start may be replaced. */
  @Override
  public boolean free() {
    long limit = paxos.settings().syncLimit() * paxos.settings().tickNanos();
    return silence(up ? lastHeard : begun) > limit;
  }

  @Override
  public void called(Call call) {}

  @Override
  public void linkUp(long which) {
    up = true;
    lastHeard = env.nanos();
    Message promise =
        new Message.Promise(paxos.self(), number, paxos.application().level(), slots.open());
    env.send(link, paxos.guard().tagged(promise.toBytes()));
  }

  @Override
  public void linkDown(long which) {
    if (which == link) {
      link = NO_LINK;
      paxos.look();
    }
  }

  private void send(Message message) {
    env.send(link, message.toBytes());
  }

  @Override
  public void received(long which, Message message) {
    if (which != link) {
      return;
    }
    lastHeard = env.nanos();
    switch (message) {
      case Message.Accept accept -> accept(accept);
      case Message.Snapshot piece -> install(piece);
      case Message.Ping ping -> {
        send(new Message.Pong(ping.round()));
        last = Math.max(last, ping.last());
        target = (ping.established() && target == UNKNOWN) ? ping.chosen() : target;
        learn(ping.chosen());
      }
      case Message.BarrierDone done -> {
        barriers.add(done);
        learn(done.chosen());
      }
      case Message.Promise _,
          Message.Accepted _,
          Message.Missing _,
          Message.Pong _,
          Message.Submit _,
          Message.Barrier _,
          Message.Aside _ -> {
        env.trace("unexpected " + message.getClass().getSimpleName(), number);
        paxos.look();
      }
    }
  }

  /** Phase 2 at an acceptor. Every batch is answered, which frees the leader's window. */
  private void accept(Message.Accept accept) {
    if (!accept.values().isEmpty()) {
      long slot = accept.first();
      for (byte[] value : accept.values()) {
        boolean wanted = slot <= slots.chosen() + 1 || slots.hasRoom();
        if (!wanted
            || isPremature(slot, value, accept.chosen())
            || !slots.accept(number, slot, value)) {
          break;
        }
        slot++;
      }
      last = Math.max(last, accept.first() + accept.values().size() - 1);
      asked = accept.first() == asked ? UNKNOWN : asked;
      Message.Accepted answer = new Message.Accepted(accept.first(), slot - 1);
      // Durable first: what is accepted, before ACCEPTED.
      slots.whenAccepted(() -> {
        if (paxos.plays(this)) {
          send(answer);
        }
      });
    }
    learn(accept.chosen());
  }

  /**
   * A change of members is accepted only with all earlier slots known, so that the new quorum has
   * them.
   */
  private boolean isPremature(long slot, byte[] value, long chosen) {
    if (paxos.application().change(value) == null) {
      return false;
    }
    paxos.learn(number, chosen);
    return slot > slots.chosen() + 1;
  }

  /**
   * Learns the slots up to {@code chosen}. Only values accepted under the leader's number are
   * certainly the chosen ones; the others are requested, and arrive under that number.
   */
  private void learn(long chosen) {
    paxos.learn(number, chosen);
    while (!barriers.isEmpty() && barriers.element().chosen() <= slots.chosen()) {
      paxos.application().barrierReached(barriers.remove().token());
    }
    if (!serving && target != UNKNOWN && slots.chosen() >= target) {
      serving = true;
      paxos.activate(false, number);
    }
    askForMissing();
  }

  private void askForMissing() {
    complete = Math.max(complete, slots.chosen());
    while (complete < last && slots.accepted(complete + 1) == number) {
      complete++;
    }
    boolean needed = complete == slots.chosen() || slots.hasRoom();
    if (complete < last && needed && asked == UNKNOWN && !slots.storage().diskBehind()) {
      asked = complete + 1;
      send(new Message.Missing(asked));
    }
  }

  private void install(Message.Snapshot piece) {
    Shown shown = new Shown(piece.slot(), piece.position());
    SnapshotFileWriter begun = incoming;
    if (begun == null) {
      begun = slots.install(shown);
      incoming = begun;
    }
    Runnable later = piece.last() ? () -> {} : this::askForMore;
    boolean atOnce = true;
    for (byte[] chunk : piece.chunks()) {
      atOnce &= begun.add(chunk, later);
    }
    if (piece.last()) {
      slots.adopt(
          begun,
          shown,
          chunks -> {
            incoming = null;
            asked = UNKNOWN;
            // A snapshot fires no watch and answers no request: clients must reconnect.
            serving = false;
            paxos.deactivate();
            paxos.restore(shown, chunks);
            lastHeard = env.nanos();
            learn(slots.chosen());
          });
    } else if (atOnce) {
      askForMore();
    }
  }

  private void askForMore() {
    if (paxos.plays(this)) {
      lastHeard = env.nanos();
      send(new Message.Missing(asked));
    }
  }

  @Override
  public void diskWorked() {
    if (up) {
      askForMissing();
    }
  }

  @Override
  public void end() {
    timers.cancelAll();
    slots.storage().cancelInstall();
    if (link != NO_LINK) {
      env.closeLink(link);
    }
  }

  @Override
  public void fired(long token) {
    timers.fired(token);
  }

  @Override
  public void submit(byte[] request) {
    send(new Message.Submit(request));
  }

  @Override
  public void barrier(long token) {
    send(new Message.Barrier(token));
  }

  @Override
  public void aside(byte[] message) {
    send(new Message.Aside(message));
  }

  @Override
  public String mode() {
    return paxos.votes(paxos.self()) ? "follower" : "observer";
  }
}
