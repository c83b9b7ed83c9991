package dev.assay.systems.transports;

import dev.assay.core.machine.Machine;
import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.net.SocketAddress;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;

/**
 * Schedules threads as a virtual machine does, one at a time and in the order in which they became
 * ready, but with the real clock and network. See {@link Transport}.
 */
final class TurnTakingMachine implements Machine {
  private static final Machine REAL = Machine.real();

  /** How often a thread that must not keep a monitor looks whether it is its turn. */
  private static final long LOOK_MILLIS = 1;

  /** The end of the last turn that was handed out. Guarded by this. */
  private CompletableFuture<Boolean> last = CompletableFuture.completedFuture(true);

  /** The end of the running thread's turn. */
  private volatile CompletableFuture<Boolean> running = last;

  private record Turn(CompletableFuture<Boolean> begin, CompletableFuture<Boolean> end) {}

  private synchronized Turn queue() {
    Turn turn = new Turn(last, new CompletableFuture<>());
    last = turn.end;
    return turn;
  }

  /** Each turn ends with its thread's next wait, so this needs no deadline. */
  private void take(Turn turn) {
    var _ = turn.begin.join();
    running = turn.end;
  }

  private void release() {
    running.complete(true);
  }

  private void run(Turn turn, Runnable work) {
    take(turn);
    try {
      enter(work);
    } finally {
      release();
    }
  }

  /** Makes the calling thread one of this machine while it does the work. */
  <T> T call(Supplier<T> work) {
    CompletableFuture<T> result = new CompletableFuture<>();
    run(queue(), () -> result.complete(work.get()));
    return result.resultNow();
  }

  private interface Wait<T, E extends Exception> {
    T run() throws E;
  }

  private <T, E extends Exception> T waiting(Wait<T, E> wait) throws E {
    release();
    try {
      return wait.run();
    } finally {
      take(queue());
    }
  }

  @Override
  public boolean isVirtual() {
    return true;
  }

  @Override
  public long nanos() {
    return REAL.nanos();
  }

  @Override
  public long wallMillis() {
    return REAL.wallMillis();
  }

  @Override
  public void sleep(Duration time) throws InterruptedException {
    var _ =
        waiting(() -> {
          REAL.sleep(time);
          return true;
        });
  }

  /** An interrupt closes the socket that a virtual thread reads, as it does on virtual time. */
  @Override
  public Task start(ThreadFactory real, Runnable work) {
    Turn turn = queue();
    Task thread = REAL.start(() -> run(turn, work));
    return new Task() {
      @Override
      public void interrupt() {
        thread.interrupt();
      }

      @Override
      public boolean join(Duration limit) throws InterruptedException {
        return waiting(() -> thread.join(limit));
      }
    };
  }

  @Override
  public void after(Duration delay, Runnable work) {
    REAL.after(
        delay,
        () -> {
          var _ = start(work);
        });
  }

  @Override
  public <T> CompletableFuture<T> completeAfter(
      Duration limit, CompletableFuture<T> future, T value) {
    after(limit, () -> future.complete(value));
    return future;
  }

  @Override
  public <T> T await(CompletableFuture<T> future, Duration limit)
      throws InterruptedException, ExecutionException, TimeoutException {
    release();
    try {
      return REAL.await(future, limit);
    } finally {
      take(queue());
    }
  }

  @Override
  public void waitOn(Object monitor, Duration limit) throws InterruptedException {
    release();
    try {
      REAL.waitOn(monitor, limit);
    } finally {
      takeWithout(monitor);
    }
  }

  /** The threads that come first may need the monitor. */
  private void takeWithout(Object monitor) {
    Turn turn = queue();
    boolean interrupted = false;
    while (!turn.begin.isDone()) {
      try {
        REAL.waitOn(monitor, Duration.ofMillis(LOOK_MILLIS));
      } catch (InterruptedException _) {
        interrupted = true;
      }
    }
    take(turn);
    if (interrupted) {
      Thread.currentThread().interrupt();
    }
  }

  @Override
  public void wakeAll(Object monitor) {
    REAL.wakeAll(monitor);
  }

  @Override
  public Process launch(ProcessBuilder program) throws IOException {
    throw new IOException("a client's transport starts no programs");
  }

  @Override
  public void kill(Process program) {
    REAL.kill(program);
  }

  @Override
  public String uniqueName() {
    return REAL.uniqueName();
  }

  /** Other threads run while it connects or reads. */
  @Override
  public Socket socket() {
    return new Socket() {
      @Override
      public void connect(SocketAddress address, int millis) throws IOException {
        var _ =
            waiting(() -> {
              super.connect(address, millis);
              return true;
            });
      }

      @Override
      public InputStream getInputStream() throws IOException {
        return yielding(super.getInputStream());
      }
    };
  }

  private InputStream yielding(InputStream in) {
    return new InputStream() {
      @Override
      public int read() throws IOException {
        return waiting(() -> in.read());
      }

      @Override
      public int read(byte[] into, int offset, int most) throws IOException {
        return waiting(() -> in.read(into, offset, most));
      }

      @Override
      public void close() throws IOException {
        in.close();
      }
    };
  }
}
