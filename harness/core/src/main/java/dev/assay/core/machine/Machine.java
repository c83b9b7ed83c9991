package dev.assay.core.machine;

import java.io.IOException;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeoutException;

/**
 * The machine on which the harness's blocking code runs.
 *
 * <p>On a virtual machine one thread runs at a time, until it waits through this interface. So a
 * thread must not wait here while it holds a monitor that another thread needs, except in {@link
 * #waitOn}.
 */
public interface Machine {
  /** The machine of the calling thread. */
  static Machine current() {
    return RealMachine.CURRENT.orElse(RealMachine.INSTANCE);
  }

  /** For work with real programs, even during a run on virtual time. */
  static Machine real() {
    return RealMachine.INSTANCE;
  }

  /** Makes this the machine of the calling thread while the work runs. */
  default void enter(Runnable work) {
    ScopedValue.where(RealMachine.CURRENT, this).run(work);
  }

  /** A thread of a machine. */
  interface Task {
    void interrupt();

    /** Returns whether the thread has ended in time. */
    boolean join(Duration limit) throws InterruptedException;
  }

  /** Whether only this interface can reach the nodes, so that a library's own sockets cannot. */
  boolean isVirtual();

  /** Monotonic nanoseconds since an arbitrary origin. */
  long nanos();

  long wallMillis();

  void sleep(Duration time) throws InterruptedException;

  /** Starts a thread; on the real machine, one from this factory. */
  Task start(ThreadFactory real, Runnable work);

  /** Starts a thread that mostly waits. */
  default Task start(Runnable work) {
    return start(Thread.ofVirtual().factory(), work);
  }

  /** Runs work that does not block after a delay. */
  void after(Duration delay, Runnable work);

  /** Completes a future with a value unless it completes in time, and returns it. */
  <T> CompletableFuture<T> completeAfter(Duration limit, CompletableFuture<T> future, T value);

  /** Like {@link CompletableFuture#get(long, TimeUnit)}. */
  <T> T await(CompletableFuture<T> future, Duration limit)
      throws InterruptedException, ExecutionException, TimeoutException;

  /** Like {@link Object#wait(long)}. */
  void waitOn(Object monitor, Duration limit) throws InterruptedException;

  /** Like {@link Object#notifyAll}. */
  void wakeAll(Object monitor);

  /** Starts a program whose standard streams are pipes. */
  Process launch(ProcessBuilder program) throws IOException;

  /** Like {@link dev.assay.core.proc.ProcessTree#kill}, for a program of this machine. */
  void kill(Process program);

  /** A name of letters, digits and dashes that no other client of the cluster uses. */
  String uniqueName();

  /** Notes that a program which was just launched changes these nodes. */
  default void actsOn(Process program, List<String> nodes) {}

  /** A new, unconnected socket. */
  Socket socket() throws IOException;
}
