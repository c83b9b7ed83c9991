package dev.assay.server.node;

import dev.assay.server.broadcast.AtomicBroadcast;
import dev.assay.server.env.Env;
import dev.assay.server.tree.StateMachine;
import java.util.function.LongSupplier;

/** A factory for the components of a node. */
class Parts {
  private final Env env;
  private final ServerSettings settings;

  Parts(Env env, ServerSettings settings) {
    this.env = env;
    this.settings = settings;
  }

  /** The correct components, or those with the enabled seeded bugs. */
  static Parts of(Env env, ServerSettings settings) {
    return settings.bugs().isEmpty() ? new Parts(env, settings) : new FaultyParts(env, settings);
  }

  StateMachine machine() {
    return new StateMachine(settings.bugs());
  }

  /** Whether leaders record their terms, so that nodes with conflicting histories are refused. */
  boolean recordsTerms() {
    return settings.featureLevel() >= StateMachine.LINEAGE_LEVEL;
  }

  SessionExpiry expiry() {
    return new SessionExpiry(settings);
  }

  /** The clock for session deadlines, in nanoseconds. */
  LongSupplier sessionClock() {
    return env::nanos;
  }

  Clients clients(StateMachine machine, AtomicBroadcast broadcast, SessionTouches touches) {
    return new Clients(env, settings, this, machine, broadcast, touches);
  }

  ReadOnlyMode readOnlyMode(StateMachine machine, AtomicBroadcast broadcast, boolean offered) {
    return new ReadOnlyMode(env, settings, this, machine, broadcast, offered);
  }

  Authentication authentication() {
    return new Authentication(settings.flags());
  }

  ReplyMemory replies() {
    return new ReplyMemory(env, settings.limits().replyBytes());
  }

  Watches watches(StateMachine machine, WatchTable table, ConnectionTable connections) {
    return new Watches(env, settings, machine, table, connections);
  }

  Pipeline pipeline(
      StateMachine machine, AtomicBroadcast broadcast, ConnectionTable table, Watches watches) {
    return new Pipeline(settings, authentication(), machine, broadcast, table, watches);
  }
}
