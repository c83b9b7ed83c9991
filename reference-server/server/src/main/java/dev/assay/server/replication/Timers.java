package dev.assay.server.replication;

import dev.assay.server.env.Env;
import java.util.TreeMap;

/** The timers of one role: they end with it. */
public final class Timers {
  private final Env env;
  private final TreeMap<Long, Runnable> pending = new TreeMap<>();

  public Timers(Env env) {
    this.env = env;
  }

  public void after(long nanos, Runnable action) {
    pending.put(env.timer(nanos), action);
  }

  /** Runs an action periodically, first after one period, until the role ends. */
  public void every(long nanos, Runnable action) {
    after(
        nanos,
        () -> {
          every(nanos, action);
          action.run();
        });
  }

  public void fired(long token) {
    Runnable action = pending.remove(token);
    if (action != null) {
      action.run();
    }
  }

  public void cancelAll() {
    pending.keySet().forEach(env::cancelTimer);
    pending.clear();
  }
}
