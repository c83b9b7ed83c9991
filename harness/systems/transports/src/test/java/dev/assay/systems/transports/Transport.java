package dev.assay.systems.transports;

import dev.assay.core.spi.Coordination;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Selects how a built-in client reaches a real server, so that the tests in each system's module
 * can cover both ways without an emulated kernel.
 */
public enum Transport {
  /** The system's client library, as on real time. */
  LIBRARY,

  /** The code that replaces the library on virtual time. */
  WIRE;

  private static final TurnTakingMachine TURNS = new TurnTakingMachine();

  private <T> T get(Supplier<T> work) {
    return this == WIRE ? TURNS.call(work) : work.get();
  }

  private void run(Runnable work) {
    var _ =
        get(() -> {
          work.run();
          return true;
        });
  }

  /** Opens or calls a blocking client. */
  public <T extends @Nullable Object> T call(Callable<T> work) throws Exception {
    FutureTask<T> task = new FutureTask<>(work);
    run(task);
    try {
      return task.get();
    } catch (ExecutionException failed) {
      throw failed.getCause() instanceof Exception cause ? cause : failed;
    }
  }

  /** Sessions that any thread may use. */
  public Coordination.Factory sessions(Supplier<Coordination.Factory> sessions) {
    Coordination.Factory factory = get(sessions);
    return node -> new Session(this, get(() -> factory.open(node)));
  }

  private record Session(Transport transport, Coordination own) implements Coordination {
    @Override
    public void submit(Request request, Consumer<Reply> completion) {
      transport.run(() -> own.submit(request, completion));
    }

    @Override
    public void listen(Consumer<Notice> listener) {
      own.listen(listener);
    }

    @Override
    public boolean tellsBeforeAnswers() {
      return own.tellsBeforeAnswers();
    }

    @Override
    public String session() {
      return own.session();
    }

    @Override
    public void close() {
      transport.run(own::close);
    }
  }
}
