package dev.assay.checker.model;

import dev.assay.checker.history.Entry;
import dev.assay.checker.history.HistoryException;
import dev.assay.checker.history.OperationRecord;
import dev.assay.checker.history.Values;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A lock with {@code acquire} and {@code release}, initially free. A failed acquire is ignored,
 * since it may have been refused for any reason.
 */
public record MutexModel(Kind kind) implements Model<MutexModel.Hold, MutexModel.Call> {
  private static final String ANYBODY = "";
  private static final List<String> TOKEN_FIELDS = List.of("fence", "token", "fencing-token");

  public enum Kind {
    /** Any process may release the lock. */
    PLAIN,
    /** Only the holder may release the lock. */
    OWNED,
    /** The holder may also acquire the lock again, and must release it equally often. */
    REENTRANT,
    /**
     * As {@link #OWNED}; an acquire also returns a fencing token greater than all earlier ones, as
     * a number or as a field of a map.
     */
    FENCED
  }

  /** The lock's holder (null if free), hold count and greatest fencing token so far. */
  public record Hold(@Nullable String owner, int times, long token) {}

  /** An acquire or a release; {@code token} is {@link Long#MIN_VALUE} if unknown. */
  public record Call(boolean acquire, String who, long token) {}

  @Override
  public Hold initial() {
    return new Hold(null, 0, Long.MIN_VALUE);
  }

  @Override
  public @Nullable Call interpret(OperationRecord operation) {
    boolean acquire =
        switch (operation.f()) {
          case "acquire" -> true;
          case "release" -> false;
          default ->
              throw HistoryException.unknown(
                  operation.invoke(), "a mutex supports acquire and release");
        };
    if (operation.failed()) {
      return null;
    }
    String who = kind == Kind.PLAIN ? ANYBODY : operation.invoke().actor().toString();
    return new Call(acquire, who, acquire ? token(operation) : Long.MIN_VALUE);
  }

  private long token(OperationRecord operation) {
    if (kind != Kind.FENCED || !operation.ok()) {
      return Long.MIN_VALUE;
    }
    Entry completion = Values.completion(operation);
    if (completion.value() instanceof Long token) {
      return token;
    }
    for (String field : TOKEN_FIELDS) {
      if (completion.value() instanceof Map<?, ?> map && map.get(field) instanceof Long token) {
        return token;
      }
    }
    throw HistoryException.at(
        completion,
        "an acquire of a fenced mutex must return a number, or a map with a number in one of: %s",
        String.join(", ", TOKEN_FIELDS));
  }

  @Override
  public @Nullable Hold step(Hold state, Call call) {
    if (!call.acquire()) {
      return !call.who().equals(state.owner())
          ? null
          : new Hold(state.times() == 1 ? null : state.owner(), state.times() - 1, state.token());
    }
    boolean again = kind == Kind.REENTRANT && call.who().equals(state.owner());
    if ((state.owner() != null && !again)
        || (call.token() != Long.MIN_VALUE && call.token() <= state.token())) {
      return null;
    }
    return new Hold(call.who(), state.times() + 1, Math.max(state.token(), call.token()));
  }

  @Override
  public boolean readOnly(Call call) {
    return false;
  }

  @Override
  public @Nullable Effect<Hold> effect(Call call) {
    if (kind != Kind.PLAIN && kind != Kind.OWNED) {
      return null;
    }
    Hold held = new Hold(call.who(), 1, Long.MIN_VALUE);
    return call.acquire()
        ? new Effect<>(initial(), null, held)
        : new Effect<>(held, null, initial());
  }

  @Override
  public String describe(Call call) {
    String what = call.acquire() ? "acquire" : "release";
    return call.token() == Long.MIN_VALUE ? what : what + " with token " + call.token();
  }

  @Override
  public String describeState(Hold state) {
    String owner = state.owner();
    if (owner == null) {
      return "free";
    }
    return owner.isEmpty() ? "held" : "held by process " + owner;
  }
}
