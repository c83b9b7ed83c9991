package dev.assay.workloads;

import static org.assertj.core.api.Assertions.assertThat;

import dev.assay.checker.history.Entry;
import dev.assay.checker.history.Nil;
import dev.assay.checker.lease.LeaseClaims;
import dev.assay.checker.lease.LockStates;
import dev.assay.core.run.RunSpec;
import dev.assay.core.runner.Runner;
import dev.assay.core.runner.Runner.RunCompletion;
import dev.assay.core.runner.RunnerOptions;
import dev.assay.core.runner.RunnerSettings;
import dev.assay.core.runner.VirtualTimeDriver;
import dev.assay.core.spi.Client;
import dev.assay.core.spi.Operation;
import dev.assay.core.spi.Outcome;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** A run of 300 leases in virtual time, on locks that block and never expire. */
final class LeaseRun {
  static final int CLIENTS = 6;
  static final long RECOVERY_MILLIS = 5_000;

  private static final long MILLI = 1_000_000;

  final VirtualTimeDriver driver = new VirtualTimeDriver();
  final List<Entry> history = new ArrayList<>();
  long leaseMillis = 2_000;
  double rate;
  List<String> extras = List.of();
  int clients = CLIENTS;

  /** The length of the main phase, if it is not 300 leases. */
  long limitMillis;

  long graceMillis;

  /** The operations that are dropped, and those that take effect; both have an unknown outcome. */
  Predicate<Operation> dropped = _ -> false;

  Predicate<Operation> unanswered = _ -> false;

  /** From this time on, a release succeeds but does not free the lock. */
  long stuckNanos = Long.MAX_VALUE;

  /** Whether the service grants every request, so that holders lose their locks unnoticed. */
  boolean generous;

  /** The clients of another service than the locks, by their process. */
  @Nullable IntFunction<Client> others;

  private final Map<String, Object> owners = new HashMap<>();
  private long tokens;

  private final class Locks implements Client {
    private final int process;
    private int session;

    private Locks(int process) {
      this.process = process;
    }

    @Override
    public void invoke(Operation operation, Consumer<Outcome> done) {
      driver.after(
          MILLI,
          () -> {
            if (!(operation.value() instanceof Map<?, ?> value)) {
              done.accept(new Outcome.Ok(null, null));
            } else if (dropped.test(operation)) {
              done.accept(new Outcome.Info("dropped"));
            } else {
              long patience =
                  value.get(LeaseGenerator.PATIENCE) instanceof Long ms ? ms * MILLI : 0;
              Consumer<Outcome> reply =
                  unanswered.test(operation) ? _ -> done.accept(new Outcome.Info("lost")) : done;
              apply(operation, driver.now() + patience, reply);
            }
          });
    }

    private void apply(Operation operation, long deadline, Consumer<Outcome> done) {
      String key = Objects.requireNonNull(operation.key());
      if (!LockStates.GRANTS.contains(operation.f())) {
        if (LockStates.RELEASES.contains(operation.f())) {
          owners.remove(key, driver.now() < stuckNanos ? this : Nil.NIL);
          session++;
        }
        done.accept(new Outcome.Ok(null, null));
      } else if (generous || owners.putIfAbsent(key, this) == null) {
        Map<Object, Object> value =
            new HashMap<>((Map<?, ?>) Objects.requireNonNull(operation.value()));
        value.put(operation.f().equals("lead") ? "epoch" : "token", ++tokens);
        done.accept(new Outcome.Ok(value, null));
      } else if (driver.now() >= deadline) {
        done.accept(new Outcome.Fail("held"));
      } else {
        driver.after(leaseMillis * MILLI / 50, () -> apply(operation, deadline, done));
      }
    }

    @Override
    public String session() {
      return process + "." + session;
    }

    @Override
    public void close() {}
  }

  List<Entry> run(String name, long seed) {
    LeaseClaims lease = LeaseClaims.of(leaseMillis);
    long millis = limitMillis > 0 ? limitMillis : 300 * leaseMillis;
    var parts =
        new Runner.RunParts(
            RunSpec.of("fake")
                .withCluster("sim")
                .withWorkload(name)
                .withClients(clients, rate, millis)
                .withSeed(seed),
            List.of(),
            driver,
            new QuietCluster(driver),
            _ -> new VirtualRun.NoNemesis(),
            Workloads.named(name).with(extras).leasing(lease, RECOVERY_MILLIS),
            (process, _) -> others == null ? new Locks(process) : others.apply(process),
            history::add);
    RunnerSettings settings =
        RunnerSettings.of(millis, graceMillis, RECOVERY_MILLIS, -1).withLease(lease, true);
    CompletableFuture<RunCompletion> end = new Runner(parts, settings, RunnerOptions.NONE).start();
    assertThat(driver.runUntil(end::isDone, 1_200 * leaseMillis * MILLI)).isTrue();
    assertThat(end.join()).isEqualTo(new RunCompletion.Completed());
    return history;
  }
}
