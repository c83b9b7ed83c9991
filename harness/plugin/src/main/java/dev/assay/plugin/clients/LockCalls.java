package dev.assay.plugin.clients;

import dev.assay.checker.lease.Habit;
import dev.assay.checker.lease.LockStates;
import dev.assay.checker.lock.FencingChecker;
import dev.assay.core.spi.Operation;
import dev.assay.plugin.NotDoneException;
import dev.assay.plugin.OperationClient;
import dev.assay.plugin.ProgramClient;
import dev.assay.plugin.program.Answers;
import java.io.IOException;
import java.time.Duration;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Locks and elections. The checker takes every acknowledged operation as proof that its session was
 * alive, but a client vouches for that only with {@code alive}: a release may succeed after the
 * lease has expired. So each acquisition or candidacy is its own session in the history, which ends
 * before the completion of its release is recorded.
 */
final class LockCalls implements WorkloadCalls {
  private static final String PATIENCE = "patienceMillis";
  private static final String ACQUIRE_PERMIT = "acquire-permit";

  private static final Set<String> REFUSALS =
      Stream.concat(NotDoneException.REFUSALS.stream(), Stream.of(NotDoneException.CANCELLED))
          .collect(Collectors.toUnmodifiableSet());

  private final String scope;
  private final int process;
  private final List<String> known;
  private final AtomicInteger session = new AtomicInteger();
  private @Nullable Object owner;

  /** The refusal of a write that has yet to be reported. */
  private @Nullable NotDoneException loss;

  /** Whether the client holds leases. It then goes on after a release that has failed. */
  private boolean leases;

  LockCalls(String scope, int process, List<String> known) {
    this.scope = scope;
    this.process = process;
    this.known = known;
  }

  @Override
  public String session() {
    return process + "." + session.get();
  }

  @Override
  public void probe(OperationClient client) throws Exception {
    boolean election = known.contains("campaign");
    long probe = -1L - process;
    String key = scope + probe + "-" + SET_UP;
    String f = election ? "campaign" : known.getFirst();
    var _ = client.call(f, key, f.equals(ACQUIRE_PERMIT) ? List.of(probe, 1L) : probe);
    var _ = client.call(election ? "resign" : "release", key, probe);
  }

  @Override
  public @Nullable Object execute(OperationClient client, Operation operation) throws Exception {
    Map<?, ?> value = (Map<?, ?>) Objects.requireNonNull(operation.value());
    leases |= value.containsKey(PATIENCE);
    int before = session.get();
    try {
      return withHabits(client, operation.f(), scope + "-" + operation.key(), value);
    } catch (NotDoneException refused) {
      if (isLoss(refused)) {
        session.incrementAndGet();
      }
      throw refused;
    } finally {
      // Otherwise the next grant would prove that this hold had lasted until its release.
      if (leases && LockStates.RELEASES.contains(operation.f()) && session.get() == before) {
        session.incrementAndGet();
      }
    }
  }

  @Override
  public Set<String> refusals() {
    return REFUSALS;
  }

  private @Nullable Object withHabits(OperationClient client, String f, String key, Map<?, ?> value)
      throws Exception {
    if (!(client instanceof ProgramClient program)) {
      return call(client, f, key, value);
    }
    if (value.containsKey(Habit.DOWNGRADE) && LockStates.RELEASES.contains(f)) {
      return null;
    }
    boolean raced =
        value.get(Habit.RACE_MILLIS) instanceof Long millis
            && program.process().awaitWake(Duration.ofMillis(millis));
    program.addToNext(
        Habit.CANCEL_MICROS, value.get(Habit.CANCEL_MICROS) instanceof Long micros ? micros : 0);
    Object result = call(client, f, key, value);
    if (value.get(Habit.NESTED) instanceof Boolean enters) {
      nest(client, key, enters);
    }
    if (!raced) {
      return result;
    }
    Map<Object, Object> marked = new LinkedHashMap<>(result instanceof Map<?, ?> own ? own : value);
    marked.put(Habit.RACED, true);
    return marked;
  }

  /** A holder that is refused its own lock has lost it. Its claim just before still counts. */
  private void nest(OperationClient client, String key, boolean enters) throws Exception {
    try {
      var _ = client.call(enters ? "reenter" : "release-inner", key, owner);
    } catch (NotDoneException refused) {
      loss =
          refused.is(NotDoneException.HELD) || isLoss(refused)
              ? new NotDoneException(NotDoneException.EXPIRED)
              : null;
    }
  }

  private @Nullable Object call(OperationClient client, String f, String key, Map<?, ?> value)
      throws Exception {
    switch (f) {
      case "acquire" -> {
        owner = value.get("item");
        Object token = request(client, acquisition(value), key, value);
        return with(value, "token", known.contains(f) ? token : null);
      }
      case "campaign" -> {
        owner = value.get("candidate");
        var _ = client.call(f, key, owner);
      }
      case "lead" -> {
        return with(value, "epoch", request(client, f, key, value));
      }
      case "alive" -> {
        return work(client, key, value, value.get(value.containsKey("epoch") ? "epoch" : "token"));
      }
      default -> {
        var _ = client.call(f, key, owner);
        session.incrementAndGet();
      }
    }
    return null;
  }

  /**
   * Under a lease, a client that answers {@code alive} has claimed the lock, even if its write then
   * fails. The operation therefore succeeds as {@link FencingChecker#UNWRITTEN}, and the next one
   * reports any loss.
   */
  private @Nullable Object work(
      OperationClient client, String key, Map<?, ?> value, @Nullable Object token)
      throws Exception {
    if (loss != null) {
      NotDoneException pending = loss;
      loss = null;
      throw pending;
    }
    var _ = client.call("alive", key, owner);
    if (!known.contains("fence")) {
      return known.contains("campaign") ? unwritten(value, FencingChecker.NO_FENCE) : null;
    }
    try {
      var _ = client.call("fence", key + "-resource", token);
      return null;
    } catch (NotDoneException failed) {
      if (!leases) {
        throw failed;
      }
      loss = isLoss(failed) ? failed : null;
      return unwritten(value, String.valueOf(failed.getMessage()));
    }
  }

  private static Map<Object, Object> unwritten(Map<?, ?> value, String reason) {
    Map<Object, Object> claim = new LinkedHashMap<>(value);
    claim.put(FencingChecker.UNWRITTEN, reason);
    return claim;
  }

  private static boolean isLoss(NotDoneException refused) {
    return refused.is(NotDoneException.EXPIRED) || refused.is(NotDoneException.FENCED);
  }

  private @Nullable Object request(OperationClient client, String f, String key, Map<?, ?> value)
      throws Exception {
    loss = null;
    Object asked =
        f.equals(ACQUIRE_PERMIT) ? Arrays.asList(owner, value.get(LockStates.PERMITS)) : owner;
    return value.get(PATIENCE) instanceof Long millis
        ? client.await(f, key, asked, Duration.ofMillis(millis))
        : client.call(f, key, asked);
  }

  private static String acquisition(Map<?, ?> value) {
    if (value.containsKey(Habit.DOWNGRADE)) {
      return Habit.DOWNGRADE;
    }
    if (value.get(LockStates.SHARED) instanceof Boolean shared) {
      return shared ? "acquire-read" : "acquire-write";
    }
    return value.containsKey(LockStates.PERMITS) ? ACQUIRE_PERMIT : "acquire";
  }

  private Map<Object, Object> with(Map<?, ?> value, String field, @Nullable Object answer)
      throws IOException {
    Long number = Answers.number(answer);
    if (number == null && known.contains("fence")) {
      throw Answers.wrong("the " + field, null);
    }
    Map<Object, Object> more = new LinkedHashMap<>(value);
    more.put(field, Answers.plain(number));
    return more;
  }
}
