package dev.assay.server.node;

import dev.assay.server.broadcast.AtomicBroadcast;
import dev.assay.server.bug.SeededBug;
import dev.assay.server.env.Env;
import dev.assay.server.tree.Applied;
import dev.assay.server.tree.Envelope;
import dev.assay.server.tree.StateMachine;
import java.util.function.LongSupplier;

/** The parts of a node with seeded bugs. */
final class FaultyParts extends Parts {
  private static final long NANOS_PER_MILLI = 1_000_000;
  private final Env env;
  private final ServerSettings settings;

  FaultyParts(Env env, ServerSettings settings) {
    super(env, settings);
    this.env = env;
    this.settings = settings;
  }

  private boolean has(SeededBug bug) {
    return settings.bugs().contains(bug);
  }

  /** A bug that forks the history must show in what clients see, instead of stopping a node. */
  @Override
  boolean recordsTerms() {
    return false;
  }

  @Override
  StateMachine machine() {
    if (!has(SeededBug.TIME_IN_APPLY)) {
      return super.machine();
    }
    return new StateMachine(settings.bugs()) {
      @Override
      public Applied apply(long at, Envelope envelope) {
        return super.apply(
            at,
            new Envelope(
                envelope.session(),
                envelope.attachment(),
                envelope.sequence(),
                envelope.identities(),
                env.wallMillis(),
                envelope.featureLevel(),
                envelope.request()));
      }
    };
  }

  @Override
  Authentication authentication() {
    if (!has(SeededBug.PASSWORD_IGNORED)) {
      return super.authentication();
    }
    return new Authentication(settings.flags()) {
      @Override
      String hashed(String userAndPassword) {
        return userAndPassword.split(":", 2)[0];
      }
    };
  }

  @Override
  SessionExpiry expiry() {
    return new FaultySessionExpiry(settings);
  }

  @Override
  LongSupplier sessionClock() {
    return has(SeededBug.EXPIRY_BY_WALL_CLOCK)
        ? () -> env.wallMillis() * NANOS_PER_MILLI
        : super.sessionClock();
  }

  @Override
  Clients clients(StateMachine machine, AtomicBroadcast broadcast, SessionTouches touches) {
    return new FaultyClients(env, settings, this, machine, broadcast, touches);
  }

  @Override
  ReadOnlyMode readOnlyMode(StateMachine machine, AtomicBroadcast broadcast, boolean offered) {
    return new FaultyReadOnlyMode(env, settings, this, machine, broadcast, offered);
  }

  @Override
  ReplyMemory replies() {
    return has(SeededBug.REPLIES_PILE_UP)
        ? new ReplyMemory(env, Long.MAX_VALUE / 4)
        : super.replies();
  }

  @Override
  Watches watches(StateMachine machine, WatchTable table, ConnectionTable connections) {
    return new FaultyWatches(env, settings, machine, table, connections);
  }

  @Override
  Pipeline pipeline(
      StateMachine machine, AtomicBroadcast broadcast, ConnectionTable table, Watches watches) {
    return new FaultyPipeline(settings, authentication(), machine, broadcast, table, watches);
  }
}
