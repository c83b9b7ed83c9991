package dev.assay.plugin.clients;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.assay.checker.history.Nil;
import dev.assay.core.runner.SlowToOpen;
import dev.assay.core.spi.Client;
import dev.assay.core.spi.Operation;
import dev.assay.core.spi.Outcome;
import dev.assay.core.stall.OpenClients;
import dev.assay.core.system.Clients;
import dev.assay.plugin.Node;
import dev.assay.plugin.NotDoneException;
import dev.assay.plugin.OwnClient;
import dev.assay.plugin.OwnServer;
import dev.assay.plugin.system.OwnSystem;
import dev.assay.workloads.Workloads;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class OwnCallsTest {
  private static final Operation READ = new Operation("read", "r1", null);
  private static final Operation WRITE = new Operation("write", "r1", 5L);
  private static final Operation CAS = new Operation("cas", "r1", List.of(5L, 6L));

  /** Notes its calls, and then does what it is told. */
  private static final class Fake implements OwnServer, OwnClient {
    private final List<String> calls = new ArrayList<>();
    private final CountDownLatch hanging = new CountDownLatch(1);
    private final CountDownLatch interrupted = new CountDownLatch(1);
    private @Nullable Exception thrown;
    private boolean ready = true;
    private boolean hangs;
    private final CountDownLatch closed = new CountDownLatch(1);
    private final Semaphore mayClose = new Semaphore(1);
    private CountDownLatch mayOpen = new CountDownLatch(0);

    private void note(String call) throws Exception {
      calls.add(call);
      if (hangs) {
        hanging.countDown();
        try {
          new CountDownLatch(1).await();
        } finally {
          interrupted.countDown();
        }
      }
      if (thrown != null) {
        throw thrown;
      }
    }

    @Override
    public String name() {
      return "fake";
    }

    @Override
    public List<String> command(Node node) {
      return List.of();
    }

    @Override
    public boolean ready(String address) {
      return ready;
    }

    @Override
    public OwnClient open(String address) {
      calls.add("open " + address);
      try {
        var _ = mayOpen.await(1, TimeUnit.MINUTES);
      } catch (InterruptedException _) {
        Thread.currentThread().interrupt();
      }
      return this;
    }

    @Override
    public void close() {
      mayClose.acquireUninterruptibly();
      closed.countDown();
    }

    @Override
    public @Nullable Long read(String key) throws Exception {
      note("read " + key);
      return null;
    }

    @Override
    public void write(String key, long value) throws Exception {
      note("write " + key + " " + value);
    }

    @Override
    public boolean cas(String key, long expected, long value) throws Exception {
      note("cas " + key + " " + expected + " " + value);
      return false;
    }

    @Override
    public Set<String> workloads() {
      return Set.of("register-local");
    }
  }

  private static Client calls(Fake fake) {
    return clients(fake).clients(Workloads.named("register"), _ -> "h:1", "run", 0).open(0, "n1");
  }

  private static Clients clients(OwnServer server) {
    return OwnSystem.ofTest(server, null).define(Map.of()).clients();
  }

  private static Outcome outcome(Client calls, Operation operation) throws Exception {
    CompletableFuture<Outcome> outcome = new CompletableFuture<>();
    calls.invoke(operation, outcome::complete);
    return outcome.get(60, TimeUnit.SECONDS);
  }

  @Test
  void eachOperationIsOneCallOfTheUsersClient() throws Exception {
    Fake fake = new Fake();
    Client calls = calls(fake);
    assertThat(outcome(calls, new Operation("set-up", null, null)))
        .isEqualTo(new Outcome.Ok(null, null));
    assertThat(outcome(calls, READ)).isEqualTo(new Outcome.Ok(Nil.NIL, null));
    assertThat(outcome(calls, WRITE)).isEqualTo(new Outcome.Ok(null, null));
    assertThat(outcome(calls, CAS)).isEqualTo(new Outcome.Fail("mismatch", true));
    assertThat(outcome(calls, new Operation("add", "r1", 1L))).isInstanceOf(Outcome.Fail.class);
    assertThat(fake.calls)
        .containsExactly(
            "open h:1", "read run-set-up", "read run-r1", "write run-r1 5", "cas run-r1 5 6");
  }

  @Test
  void onlyTheUsersClientCanDeclareADefiniteFailure() throws Exception {
    Fake fake = new Fake();
    Client calls = calls(fake);
    fake.thrown = new NotDoneException("full");
    assertThat(outcome(calls, WRITE)).isEqualTo(new Outcome.Fail("not done: full", false));
    fake.thrown = new IOException("broken\n pipe");
    assertThat(outcome(calls, WRITE)).isEqualTo(new Outcome.Info("broken pipe"));
    assertThat(outcome(calls, READ)).isInstanceOf(Outcome.Info.class);
    fake.thrown = new IllegalStateException();
    assertThat(outcome(calls, CAS).toString()).contains("Info", "without a message, thrown in");
  }

  @Test
  @Timeout(60)
  void aClientWhoseCloseBlocksDoesNotBlockTheDriver() throws Exception {
    Fake fake = new Fake();
    fake.mayClose.acquire();
    Client calls = calls(fake);
    var _ = outcome(calls, WRITE);
    calls.close();
    fake.mayClose.release();
    fake.closed.await();
  }

  @Test
  void aClientThatTheDriverLeftOpenIsClosedByTheEndOfTheRun() throws Exception {
    Fake fake = new Fake();
    try (OpenClients clients = new OpenClients(_ -> {})) {
      var _ = outcome(clients.tracking((_, _) -> calls(fake)).open(0, "n1"), WRITE);
    }
    assertThat(fake.closed.getCount()).isZero();
  }

  @Test
  void nothingIsAskedOfANodeThatIsNotReady() throws Exception {
    Fake fake = new Fake();
    fake.ready = false;
    assertThat(outcome(calls(fake), WRITE))
        .isEqualTo(new Outcome.Fail("not done: not ready", false));
    assertThat(fake.calls).isEmpty();
  }

  @Test
  void aCallThatHangsIsInterruptedWhenTheClientIsClosed() throws Exception {
    Fake fake = new Fake();
    Client calls = calls(fake);
    assertThat(outcome(calls, READ)).isInstanceOf(Outcome.Ok.class);
    fake.hangs = true;
    CompletableFuture<Outcome> outcome = new CompletableFuture<>();
    calls.invoke(WRITE, outcome::complete);
    assertThat(fake.hanging.await(60, TimeUnit.SECONDS)).isTrue();
    calls.close();
    assertThat(fake.interrupted.await(60, TimeUnit.SECONDS)).isTrue();
    assertThat(outcome.get(60, TimeUnit.SECONDS)).isInstanceOf(Outcome.Info.class);
  }

  @Test
  void aClientThatIsOpenedAheadIsTheOneThatTheFirstOperationUses() throws Exception {
    Fake fake = new Fake();
    fake.mayOpen = new CountDownLatch(1);
    Client calls = calls(fake);
    CountDownLatch open = new CountDownLatch(1);
    ((SlowToOpen) calls).open(open::countDown);
    assertThat(open.await(100, TimeUnit.MILLISECONDS)).isFalse();
    fake.mayOpen.countDown();
    open.await();
    assertThat(outcome(calls, WRITE)).isEqualTo(new Outcome.Ok(null, null));
    assertThat(fake.calls).containsExactly("open h:1", "write run-r1 5");
  }

  @Test
  @Tag("runs")
  void aClientThatTakesLongToOpenIsWaitedForByTheNextOperation() throws Exception {
    Fake fake = new Fake();
    fake.mayOpen = new CountDownLatch(1);
    Client calls = calls(fake);
    assertThat(outcome(calls, WRITE))
        .isEqualTo(new Outcome.Fail("not done: the client is still being opened", false));
    fake.mayOpen.countDown();
    assertThat(outcome(calls, WRITE)).isInstanceOf(Outcome.Ok.class);
    assertThat(fake.calls).containsExactly("open h:1", "write run-r1 5");
  }

  @Test
  @Tag("runs")
  void aClientThatIsOpenedTooLateIsClosed() throws Exception {
    Fake fake = new Fake();
    fake.mayOpen = new CountDownLatch(1);
    Client calls = calls(fake);
    assertThat(outcome(calls, WRITE)).isInstanceOf(Outcome.Fail.class);
    calls.close();
    assertThat(fake.closed.await(60, TimeUnit.SECONDS)).isTrue();
  }

  @Test
  void workloadsThatThreeMethodsCannotServeAreNamedWithTheReason() {
    assertThat(clients(new Fake()).unsupportedWorkloads())
        .containsEntry("register", "the system does not declare this workload")
        .containsKeys("set", "lock", "watch")
        .doesNotContainKey("register-local");
    assertThatThrownBy(() -> OwnSystem.ofTest(named("A b"), null))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("A b");
  }

  private static OwnServer named(String name) {
    return new OwnServer() {
      @Override
      public String name() {
        return name;
      }

      @Override
      public List<String> command(Node node) {
        return List.of();
      }

      @Override
      public boolean ready(String address) {
        return true;
      }

      @Override
      public OwnClient open(String address) {
        return new Fake();
      }
    };
  }
}
