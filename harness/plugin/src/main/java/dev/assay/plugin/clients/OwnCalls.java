package dev.assay.plugin.clients;

import dev.assay.checker.history.Events;
import dev.assay.core.fault.ClientSite;
import dev.assay.core.machine.Machine;
import dev.assay.core.run.ClientLog;
import dev.assay.core.run.ErrorText;
import dev.assay.core.run.Padding;
import dev.assay.core.runner.Breakable;
import dev.assay.core.runner.PaddingClient;
import dev.assay.core.runner.PausingClient;
import dev.assay.core.runner.SlowToOpen;
import dev.assay.core.spi.Client;
import dev.assay.core.spi.Operation;
import dev.assay.core.spi.Outcome;
import dev.assay.core.stall.OpenClients;
import dev.assay.plugin.NotDoneException;
import dev.assay.plugin.OperationClient;
import dev.assay.plugin.OwnClient;
import dev.assay.plugin.ProgramClient;
import dev.assay.plugin.program.ReportedError;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The client of one process: calls the user's blocking client on a virtual thread. Errors other
 * than refusals are reported after a pause, or a node that is down would get thousands of
 * operations a second, each with an unknown outcome.
 */
public final class OwnCalls
    implements OpenClients.ClosesInBackground, PausingClient, SlowToOpen, PaddingClient, Breakable {
  private static final Logger LOG = LoggerFactory.getLogger(OwnCalls.class);

  private static final long PAUSE_MILLIS = 200;

  /** How long an operation waits for its client to open before it fails as not done. */
  private static final long OPEN_MILLIS = 3_000;

  private final Machine machine = Machine.current();
  private final Supplier<String> notReady;
  private final Callable<OwnClient> opener;
  private final WorkloadCalls workload;
  private final @Nullable SetUp setUp;
  private final CompletableFuture<Boolean> released = new CompletableFuture<>();
  private volatile String answeredBy = "";
  private volatile @Nullable Padding padding;
  private @Nullable Opening opening;
  private Machine.@Nullable Task calling;
  private @Nullable ExecutorService dedicated;
  private boolean closed;

  /** The arguments of {@link OperationClient#SET_UP}. */
  public record SetUp(String scope, String workload) {}

  /**
   * Opens the client lazily. {@code notReady} returns why the node is unusable, or empty. {@code
   * setUp} is null if the client does not declare that operation.
   */
  public OwnCalls(
      Supplier<String> notReady,
      Callable<OwnClient> opener,
      WorkloadCalls workload,
      @Nullable SetUp setUp) {
    this.notReady = notReady;
    Consumer<String> log = ClientLog.current();
    ScopedValue.Carrier logging = ScopedValue.where(ClientLog.CURRENT, log);
    ScopedValue.Carrier scope =
        ClientSite.current().map(site -> logging.where(ClientSite.CURRENT, site)).orElse(logging);
    this.opener = () -> scope.call(opener::call);
    this.workload = workload;
    this.setUp = setUp;
  }

  /**
   * Makes all calls on one platform thread, which waits for a socket with fewer context switches.
   * An interrupt does not end such a wait, so the client needs timeouts of its own.
   */
  public synchronized OwnCalls onPlatformThread() {
    dedicated =
        Executors.newSingleThreadExecutor(
            Thread.ofPlatform().name("own-client").daemon().factory());
    return this;
  }

  @Override
  public Client with(Padding given) {
    padding = given;
    return this;
  }

  @Override
  @SuppressWarnings("CatchingUnchecked")
  public void open(Runnable done) {
    var _ =
        machine.start(() -> {
          try {
            var _ = opening().client().whenComplete((_, _) -> done.run());
          } catch (Exception | LinkageError | StackOverflowError | AssertionError e) {
            LOG.debug("a client cannot be opened yet", e);
            done.run();
          }
        });
  }

  @Override
  public synchronized boolean isOpening() {
    return opening != null && !opening.client().isDone();
  }

  @Override
  public synchronized boolean isBroken() {
    return opening != null
        && opening.client().state() == Future.State.SUCCESS
        && opening.client().resultNow() instanceof ProgramClient program
        && !program.process().why().isEmpty();
  }

  @Override
  public void invoke(Operation operation, Consumer<Outcome> completion) {
    invokePromptly(
        operation,
        outcome -> {
          if (nothingCameOf(outcome)) {
            machine.after(Duration.ofMillis(PAUSE_MILLIS), () -> completion.accept(outcome));
          } else {
            completion.accept(outcome);
          }
        });
  }

  @Override
  public synchronized void invokePromptly(Operation operation, Consumer<Outcome> completion) {
    answeredBy = "";
    if (dedicated != null && !closed) {
      dedicated.execute(() -> call(operation, completion));
    } else {
      calling =
          machine.start(
              Thread.ofVirtual().name("own-client").factory(), () -> call(operation, completion));
    }
  }

  /** The thread's entry point: anything that the user's code throws becomes an outcome. */
  @SuppressWarnings("CatchingUnchecked")
  private void call(Operation operation, Consumer<Outcome> completion) {
    Outcome outcome;
    try {
      outcome = outcome(opened(), operation);
    } catch (NotDoneException surely) {
      outcome = failure(surely);
    } catch (Exception | LinkageError | StackOverflowError | AssertionError e) {
      LOG.debug("{}", operation, e);
      outcome = new Outcome.Info(ErrorText.of(e));
    }
    completion.accept(outcome);
  }

  /**
   * A workload's own refusals are recorded as they are, because its generator may react to them.
   */
  private Outcome failure(NotDoneException surely) {
    String message = String.valueOf(surely.getMessage());
    String word =
        surely.getCause() instanceof ReportedError it ? String.valueOf(it.getMessage()) : message;
    boolean own = workload.refusals().contains(word);
    boolean answered = Objects.requireNonNullElse(surely.statedAnswer(), own);
    String prefix = NotDoneException.REFUSALS.contains(message) ? "" : Events.NOT_DONE;
    return new Outcome.Fail(own ? word : prefix + message, answered);
  }

  private static boolean nothingCameOf(Outcome outcome) {
    return switch (outcome) {
      case Outcome.Ok _ -> false;
      case Outcome.Fail fail -> !Boolean.TRUE.equals(fail.answered());
      case Outcome.Info _ -> true;
    };
  }

  /** No operation has been sent yet, so any failure here is definite. */
  private OwnClient opened() throws NotDoneException {

    Opening begun = opening();
    OwnClient opened;
    try {
      opened = machine.await(begun.client(), Duration.ofMillis(OPEN_MILLIS));
    } catch (TimeoutException _) {
      throw new NotDoneException("the client is still being opened");
    } catch (InterruptedException _) {
      throw new NotDoneException("the client was closed");
    } catch (ExecutionException failed) {
      synchronized (this) {
        opening = null;
      }
      throw new NotDoneException("cannot open a client: " + ErrorText.of(failed.getCause()));
    }
    synchronized (this) {
      if (closed) {
        throw new NotDoneException("the client was closed");
      }
      return opened;
    }
  }

  /** The client, once it is open. If opening outlasts an operation, the next one keeps waiting. */
  private record Opening(Machine.Task thread, CompletableFuture<OwnClient> client) {}

  private Opening opening() throws NotDoneException {
    synchronized (this) {
      if (opening != null) {
        return opening;
      }
    }
    String wrong = notReady.get();
    if (!wrong.isEmpty()) {
      throw new NotDoneException(wrong);
    }
    synchronized (this) {
      if (closed) {
        throw new NotDoneException("the client was closed");
      }
      if (opening == null) {
        CompletableFuture<OwnClient> opened = new CompletableFuture<>();
        opening = new Opening(machine.start(() -> open(opened)), opened);
      }
      return opening;
    }
  }

  /** The thread's entry point. */
  @SuppressWarnings("CatchingUnchecked")
  private void open(CompletableFuture<OwnClient> opened) {
    try {
      opened.complete(opener.call());
    } catch (Exception | LinkageError | StackOverflowError | AssertionError e) {
      opened.completeExceptionally(e);
    }
  }

  static OperationClient withOperations(OwnClient client) {
    return client instanceof OperationClient all
        ? all
        : (f, key, value) -> register(client, f, key, value);
  }

  private Outcome outcome(OwnClient opened, Operation operation) throws Exception {
    Padding pads = padding;
    OperationClient asked =
        pads == null ? withOperations(opened) : new PaddedCalls(withOperations(opened), pads);
    try {
      if (setUp != null && operation.equals(Operation.SET_UP)) {
        var _ = asked.call(OperationClient.SET_UP, setUp.scope(), setUp.workload());
      }
      return operation.f().equals(Operation.PROBE.f())
          ? probe(asked)
          : new Outcome.Ok(workload.execute(asked, operation), null);
    } finally {
      answeredBy = Objects.requireNonNullElse(asked.answeredBy(), "");
    }
  }

  private Outcome probe(OperationClient asked) throws Exception {
    try {
      workload.probe(asked);
    } catch (NotDoneException failed) {
      // A previous probe may have left the lock held; a node that reports this is serving.
      if (!failed.is(NotDoneException.HELD)) {
        throw failed;
      }
    }
    return new Outcome.Ok(null, null);
  }

  private static @Nullable Object register(
      OwnClient client, String f, String key, @Nullable Object value) throws Exception {
    if (f.equals("read")) {
      return client.read(key);
    }
    if (f.equals("write") && value instanceof Long number) {
      client.write(key, number);
    } else if (f.equals("cas") && value instanceof List<?> pair) {
      if (!client.cas(key, (Long) pair.getFirst(), (Long) pair.getLast())) {
        throw new NotDoneException(NotDoneException.MISMATCH);
      }
    } else {
      throw new NotDoneException("only an OperationClient supports " + f);
    }
    return null;
  }

  @Override
  public String session() {
    return workload.session();
  }

  @Override
  public String answeredBy() {
    return answeredBy;
  }

  /** The user's client may block in its {@code close}, so that runs on another thread. */
  @Override
  public synchronized void close() {
    if (closed) {
      return;
    }
    closed = true;
    if (dedicated != null) {
      var _ = dedicated.shutdownNow();
    }
    if (calling != null) {
      calling.interrupt();
    }
    if (opening == null) {
      released.complete(true);
    } else {
      opening.thread().interrupt();
      var _ =
          opening
              .client()
              .thenAcceptAsync(OwnCalls::close, machine::start)
              .whenComplete((_, _) -> released.complete(true));
    }
  }

  @Override
  public CompletableFuture<?> released() {
    return released;
  }

  @SuppressWarnings("CatchingUnchecked")
  static void close(OwnClient client) {
    try {
      client.close();
    } catch (Exception e) {
      LOG.debug("a client did not close cleanly", e);
    }
  }
}
