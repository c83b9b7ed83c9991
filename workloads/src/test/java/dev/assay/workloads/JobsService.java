package dev.assay.workloads;

import dev.assay.checker.history.Nil;
import dev.assay.checker.lease.LockStates;
import dev.assay.core.spi.Client;
import dev.assay.core.spi.Operation;
import dev.assay.core.spi.Outcome;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Semaphores, read/write locks, members and cached keys, with one bug that strikes once. */
final class JobsService {
  enum Bug {
    NONE,
    EXTRA_PERMIT,
    PERMIT_LEAKS,
    READER_IGNORES_WRITER,
    WRITER_NEVER_WOKEN,
    MEMBER_DROPPED,
    MEMBER_KEPT,
    MEMBER_RETURNS,
    CANNOT_ANNOUNCE,
    CACHE_STOPS,
    UPDATE_MISSED,
    OLD_VALUE_RETURNS
  }

  private static final long MILLI = 1_000_000;

  private final LeaseRun run;
  private final Bug bug;
  private final long strikeNanos;
  private boolean struck;

  /** By lock, its holders, each with whether it is a reader. */
  private final Map<String, Map<Integer, Boolean>> holders = new HashMap<>();

  private final Set<Long> members = new TreeSet<>();
  private final Map<String, Object> values = new HashMap<>();

  /** What the cache of process 1 shows instead of the values. */
  private final Map<String, Object> stale = new HashMap<>();

  JobsService(LeaseRun run, Bug bug, long strikeMillis) {
    this.run = run;
    this.bug = bug;
    this.strikeNanos = strikeMillis * MILLI;
  }

  private boolean has(Bug which) {
    return bug == which && run.driver.now() >= strikeNanos;
  }

  private boolean once(Bug which) {
    boolean now = has(which) && !struck;
    struck |= now;
    return now;
  }

  Client client(int process) {
    return new Client() {
      private int session;

      @Override
      public void invoke(Operation operation, Consumer<Outcome> done) {
        long patience =
            operation.value() instanceof Map<?, ?> value
                    && value.get(LeaseGenerator.PATIENCE) instanceof Long millis
                ? millis * MILLI
                : 0;
        attempt(operation, run.driver.now() + patience, done);
      }

      private void attempt(Operation operation, long deadline, Consumer<Outcome> done) {
        run.driver.after(
            20 * MILLI,
            () -> {
              Outcome outcome = apply(process, operation);
              session += operation.f().equals("release") ? 1 : 0;
              if (outcome instanceof Outcome.Fail && run.driver.now() < deadline) {
                attempt(operation, deadline, done);
              } else {
                done.accept(outcome);
              }
            });
      }

      @Override
      public String session() {
        return process + "." + session;
      }

      @Override
      public void close() {}
    };
  }

  private Outcome apply(int process, Operation operation) {
    String key = Objects.toString(operation.key());
    Object value = Objects.requireNonNullElse(operation.value(), Nil.NIL);
    Map<Integer, Boolean> held = holders.computeIfAbsent(key, _ -> new HashMap<>());
    return switch (operation.f()) {
      case "acquire" -> acquire(process, held, (Map<?, ?>) value);
      case "release" -> {
        if (held.remove(process) != null && once(Bug.PERMIT_LEAKS)) {
          held.put(-1, false);
        }
        yield ok(null);
      }
      case "announce", "withdraw", "discover" -> ofMembers(process, operation.f(), value);
      case "configure" -> configure(key, value);
      case "view" ->
          ok((process == 1 && stale.containsKey(key) ? stale : values).getOrDefault(key, Nil.NIL));
      default -> ok(null);
    };
  }

  private static Outcome ok(@Nullable Object value) {
    return new Outcome.Ok(value, null);
  }

  private Outcome acquire(int process, Map<Integer, Boolean> held, Map<?, ?> value) {
    boolean reads = Boolean.TRUE.equals(value.get(LockStates.SHARED));
    long permits = value.get(LockStates.PERMITS) instanceof Long count ? count : 1;
    boolean room =
        reads
            ? !held.containsValue(false) || has(Bug.READER_IGNORES_WRITER)
            : held.size() < permits + (has(Bug.EXTRA_PERMIT) ? 1 : 0);
    if (!room || has(Bug.WRITER_NEVER_WOKEN)) {
      return new Outcome.Fail("held");
    }
    held.put(process, reads);
    Map<Object, Object> granted = new HashMap<>(value);
    granted.put("token", Nil.NIL);
    return ok(granted);
  }

  private Outcome ofMembers(int process, String f, Object value) {
    if (f.equals("announce")) {
      if (process == 2 && has(Bug.CANNOT_ANNOUNCE)) {
        return new Outcome.Fail("session expired");
      }
      members.add((Long) value);
    } else if (f.equals("withdraw") && !(process == 1 && has(Bug.MEMBER_KEPT))) {
      members.remove(value);
    } else if (once(Bug.MEMBER_DROPPED)) {
      members.remove(1L);
    } else if (once(Bug.MEMBER_RETURNS)) {
      members.add(0L);
    }
    return ok(f.equals("discover") ? new ArrayList<>(members) : null);
  }

  private Outcome configure(String key, Object value) {
    Object old = Objects.requireNonNullElse(values.put(key, value), Nil.NIL);
    if (has(Bug.CACHE_STOPS)) {
      stale.putIfAbsent(key, old);
    } else if (stale.remove(key) == null && !List.of(old, value).contains(Nil.NIL)) {
      // The update is lost only if it is the last of its burst.
      if (has(Bug.UPDATE_MISSED)) {
        stale.put(key, old);
      } else if (has(Bug.OLD_VALUE_RETURNS)) {
        run.driver.after(900 * MILLI, () -> stale.put(key, old));
        run.driver.after(1_900 * MILLI, () -> stale.remove(key));
      }
    }
    return ok(null);
  }
}
