package dev.assay.systems.etcd;

import dev.assay.checker.history.Events;
import dev.assay.checker.lease.LeaseKeptChecker;
import dev.assay.core.machine.Machine;
import dev.assay.core.spi.Client;
import dev.assay.core.spi.Coordination.Reply;
import dev.assay.core.spi.Operation;
import dev.assay.core.spi.Outcome;
import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.common.exception.EtcdException;
import io.etcd.jetcd.op.Cmp;
import io.etcd.jetcd.op.CmpTarget;
import io.etcd.jetcd.op.Op;
import io.etcd.jetcd.options.PutOption;
import io.grpc.StatusRuntimeException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Runs the workload {@value #WORKLOAD} on etcd's lock service. The token is the revision that
 * created the lock's key, and work is a put on the condition that this key still exists.
 *
 * <p>Each acquisition has its own lease: when a call of Lock is cancelled, the member deletes the
 * key of its lease some time later. Each is also its own session in the history. That session ends
 * before a release completes, since Unlock succeeds even if the lease has expired.
 */
final class LockClient implements Client {
  static final String WORKLOAD = "etcd-lock";

  private static final AnswerTimeout ANSWER = new AnswerTimeout(2_500);

  /** Short, since an abandoned key blocks all waiters until its lease expires. */
  private static final long LEASE_SECONDS = 2;

  /** The interval at which a waiter renews its lease. */
  private static final long RENEWAL_MILLIS = 500;

  private static final Outcome HELD = new Outcome.Fail("held", true);
  private static final Outcome FENCED = new Outcome.Fail("fenced", true);

  /** Building a client takes much CPU time, and a virtual thread is not preempted. */
  private static final ThreadFactory THREADS =
      Thread.ofPlatform().daemon().name("etcd-lock").factory();

  private final Machine machine = Machine.current();
  private final Supplier<MemberConnection> connect;
  private final String folder;
  private final int process;
  private final AtomicInteger session = new AtomicInteger();
  private final AtomicReference<@Nullable MemberConnection> connection = new AtomicReference<>();
  private volatile @Nullable Hold hold;
  private volatile boolean closed;

  /** The lease of the latest acquisition; 0 before the first. */
  private volatile long lastLease;

  /** The lease that a waiter has last revoked. Lock may have succeeded just before that. */
  private volatile long givenUp;

  private record Hold(long lease, ByteSequence key) {}

  /** Connects with its first operation, and uses only keys in {@code folder}. */
  LockClient(Supplier<MemberConnection> connect, String folder, int process) {
    Attachment.quietTransport();
    this.connect = connect;
    this.folder = folder;
    this.process = process;
  }

  @Override
  public String session() {
    return process + "." + session.get();
  }

  @Override
  public void invoke(Operation operation, Consumer<Outcome> completion) {
    var _ = machine.start(THREADS, () -> completion.accept(outcome(operation)));
  }

  private Outcome outcome(Operation operation) {
    MemberConnection member = Objects.requireNonNullElseGet(connection.get(), connect);
    connection.set(member);
    try {
      return execute(operation, member);
    } catch (TimeoutException _) {
      return new Outcome.Info("no answer in time");
    } catch (ExecutionException | EtcdException | StatusRuntimeException e) {
      return new Outcome.Info(reason(e));
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      return new Outcome.Info("closed");
    } finally {
      if (closed) {
        hangUp();
      }
    }
  }

  private static String reason(Exception error) {
    return switch (ErrorMeanings.of(error)) {
      case Reply.NotDone(String reason) -> reason;
      case Reply.Unknown(String reason) -> reason;
      default -> error.toString();
    };
  }

  private Outcome execute(Operation operation, MemberConnection member)
      throws ExecutionException, TimeoutException, InterruptedException {
    if (operation.equals(Operation.SET_UP) || operation.equals(Operation.PROBE)) {
      return unlessUnserved(member.keys().get(bytes(folder + "/probe")))
          .orElseGet(() -> new Outcome.Ok(null, null));
    }
    Map<?, ?> value = (Map<?, ?>) Objects.requireNonNull(operation.value());
    String lock = folder + "/" + operation.key();
    return switch (operation.f()) {
      case "acquire" -> acquire(bytes(lock), value, member);
      case "alive" -> work(bytes(lock + "-resource"), value, member);
      case "release" -> release(member);
      default -> throw new IllegalArgumentException("unknown lock operation: " + operation);
    };
  }

  /** Awaits a request that affects no lock; empty if it succeeds. Otherwise, reconnects. */
  private Optional<Outcome> unlessUnserved(CompletableFuture<?> request)
      throws InterruptedException {
    String why;
    try {
      var _ = ANSWER.await(request);
      return Optional.empty();
    } catch (TimeoutException _) {
      why = "no answer in time";
    } catch (ExecutionException | EtcdException | StatusRuntimeException e) {
      why = reason(e);
    }
    hangUp();
    return Optional.of(new Outcome.Fail(Events.NOT_DONE + why, false));
  }

  private Outcome acquire(ByteSequence lock, Map<?, ?> value, MemberConnection member)
      throws ExecutionException, TimeoutException, InterruptedException {
    endHold(member);
    var granting = member.grant(LEASE_SECONDS, ANSWER.millis());
    Optional<Outcome> unserved = unlessUnserved(granting);
    if (unserved.isPresent()) {
      return unserved.get();
    }
    long lease = granting.get().id();
    lastLease = lease;
    MemberConnection.Locked locked =
        await(member.lock(lock, lease), lease, number(value, "patienceMillis"), member);
    if (locked == null) {
      return HELD;
    }
    hold = new Hold(lease, locked.key());
    return LockQueue.of(member.keys(), lock, ANSWER)
        .lastPlace(locked.key(), locked.revision())
        .map(place -> acquired(place, value, givenUp == lease))
        .orElseGet(() -> new Outcome.Info("the lock was granted, but its key was not found"));
  }

  private static Outcome acquired(LockQueue.Place place, Map<?, ?> value, boolean revoked) {
    Map<String, Object> result =
        new TreeMap<>(
            Map.of("token", place.token(), "item", number(value, "item"), "ahead", place.ahead()));
    if (revoked) {
      result.put(LeaseKeptChecker.REVOKED, true);
    }
    return new Outcome.Ok(result, null);
  }

  /** Null if the lease has ended, and Lock has not succeeded. */
  private MemberConnection.@Nullable Locked await(
      CompletableFuture<MemberConnection.Locked> locking,
      long lease,
      long patienceMillis,
      MemberConnection member)
      throws ExecutionException, TimeoutException, InterruptedException {
    for (long left = patienceMillis; left > 0; left -= RENEWAL_MILLIS) {
      try {
        return machine.await(locking, Duration.ofMillis(Math.min(left, RENEWAL_MILLIS)));
      } catch (ExecutionException _) {
        break;
      } catch (TimeoutException _) {
        if (left > RENEWAL_MILLIS) {
          var _ = member.keepAlive(lease);
        }
      }
    }
    givenUp = lease;
    revoke(lease, member);
    try {
      return afterLease(patienceMillis).await(locking);
    } catch (TimeoutException | ExecutionException _) {
      return null;
    }
  }

  /**
   * How long a waiter whose lease has ended still listens for the answer to Lock. That comes only
   * when the keys ahead are gone, and the workload's holds grow with its waiters' patience.
   */
  private static AnswerTimeout afterLease(long patienceMillis) {
    return new AnswerTimeout(Math.clamp(4 * patienceMillis, 300, 16_000));
  }

  private static void revoke(long lease, MemberConnection member)
      throws ExecutionException, TimeoutException, InterruptedException {
    try {
      var _ = ANSWER.await(member.revoke(lease));
    } catch (ExecutionException e) {
      if (!ErrorMeanings.leaseGone(e)) {
        throw e;
      }
    }
  }

  private Outcome work(ByteSequence resource, Map<?, ?> value, MemberConnection member)
      throws ExecutionException, TimeoutException, InterruptedException {
    Hold held = hold;
    if (held == null) {
      return FENCED;
    }
    var _ = member.keepAlive(held.lease);
    Cmp owns = new Cmp(held.key, Cmp.Op.EQUAL, CmpTarget.createRevision(number(value, "token")));
    Op put = Op.put(resource, bytes(Long.toString(number(value, "item"))), PutOption.DEFAULT);
    if (ANSWER.await(member.keys().txn().If(owns).Then(put).commit()).isSucceeded()) {
      return new Outcome.Ok(null, null);
    }
    endHold(member);
    return FENCED;
  }

  private Outcome release(MemberConnection member)
      throws ExecutionException, TimeoutException, InterruptedException {
    Hold held = hold;
    if (held == null) {
      return FENCED;
    }
    var _ = ANSWER.await(member.unlock(held.key));
    endHold(member);
    return new Outcome.Ok(null, null);
  }

  /** Starts the next session. If the revocation is lost, the lease expires. */
  private void endHold(MemberConnection member) {
    Hold held = hold;
    if (held != null) {
      hold = null;
      session.incrementAndGet();
      var _ = member.revoke(held.lease);
    }
  }

  private static long number(Map<?, ?> value, String field) {
    return (Long) Objects.requireNonNull(value.get(field), field);
  }

  private static ByteSequence bytes(String text) {
    return ByteSequence.from(text, StandardCharsets.UTF_8);
  }

  private void hangUp() {
    MemberConnection current = connection.getAndSet(null);
    if (current != null) {
      long lease = closed ? lastLease : 0;
      var _ = machine.start(THREADS, () -> Attachment.giveBack(current, lease));
    }
  }

  /** Tries briefly to revoke the last lease, whose key may block the waiters. */
  @Override
  public void close() {
    closed = true;
    hangUp();
  }
}
