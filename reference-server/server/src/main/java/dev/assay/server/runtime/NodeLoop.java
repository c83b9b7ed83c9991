package dev.assay.server.runtime;

import io.netty.channel.EventLoop;
import io.netty.channel.SingleThreadIoEventLoop;
import io.netty.channel.nio.NioIoHandler;
import io.netty.util.concurrent.DefaultThreadFactory;
import io.netty.util.concurrent.Future;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/**
 * The single thread of a node and all its sockets. In each turn it reads from the sockets, runs the
 * posted tasks in order, and then writes their output, with one call per socket and one batch for
 * the log.
 *
 * <p>Posting never blocks or drops a task. The mailbox is bounded because no socket is read until
 * it is empty, so TCP holds the senders back.
 */
final class NodeLoop {
  /** The most tasks per turn, so that the output of the first ones is not delayed for long. */
  private static final int TURN = 2_048;

  private static final long END_SECONDS = 30;

  final Outbox.Shared writes = new Outbox.Shared();

  private final Listener listener;
  private final LoopThread thread;
  private final Queue<Runnable> mailbox = new ConcurrentLinkedQueue<>();
  private final Queue<Runnable> urgentEndOfTurn = new ArrayDeque<>();
  private final Queue<Runnable> endOfTurn = new ArrayDeque<>();
  private final Runnable turn = this::turn;

  /** Whether a turn is running or needed. */
  private final AtomicBoolean due = new AtomicBoolean(true);

  private final AtomicBoolean stopped = new AtomicBoolean();
  private final Map<Long, Future<?>> timers = new HashMap<>();
  private long lastToken;
  private boolean started;

  private volatile @Nullable Throwable crash;

  interface Listener {
    void timerFired(long token);

    /** After each task and timer, on the loop's thread. */
    void afterEach();

    /**
     * Called once, after the thread and its connections end. {@code crash} is the exception of a
     * task, if that ended the loop.
     */
    void ended(@Nullable Throwable crash);
  }

  NodeLoop(String name, Listener listener) {
    this.listener = listener;
    this.thread = new LoopThread(name);
  }

  /** The event loop on which sockets are registered. */
  EventLoop thread() {
    return thread;
  }

  /** Starts running tasks. */
  void start() {
    thread.execute(() -> started = true);
  }

  /** Posts a task, from any thread; does nothing once the loop has ended. */
  void post(Runnable task) {
    if (!stopped.get()) {
      mailbox.add(task);
      wake();
    }
  }

  /** Runs a task after the posted ones, in call order. Loop thread only. */
  void atEndOfTurn(Runnable task) {
    endOfTurn.add(task);
    wake();
  }

  /** Runs a task after the posted ones, but before those of {@link #atEndOfTurn}. */
  void firstAtEndOfTurn(Runnable task) {
    urgentEndOfTurn.add(task);
    wake();
  }

  private void wake() {
    if (!due.get() && due.compareAndSet(false, true)) {
      thread.wake();
    }
  }

  /** Sets a timer; one without delay fires in this turn. Only on the loop's thread. */
  long timer(long delayNanos) {
    long token = ++lastToken;
    Runnable fire =
        () -> {
          if (timers.remove(token) != null) {
            listener.timerFired(token);
          }
        };
    if (delayNanos > 0) {
      timers.put(token, thread.schedule(() -> post(fire), delayNanos, TimeUnit.NANOSECONDS));
    } else {
      timers.put(token, thread.newSucceededFuture(null));
      post(fire);
    }
    return token;
  }

  /** Runs a socket task after a delay, on the loop thread but outside its turns. */
  void after(long millis, Runnable task) {
    var _ = thread.schedule(task, millis, TimeUnit.MILLISECONDS);
  }

  /** Cancels a timer; only on the loop's thread. */
  void cancelTimer(long token) {
    Future<?> timer = timers.remove(token);
    if (timer != null) {
      timer.cancel(false);
    }
  }

  /** Ends the loop after the task that is running. Any thread. */
  void stop() {
    if (stopped.compareAndSet(false, true)) {
      Thread.ofPlatform().name("end").start(this::end);
    }
  }

  private void end() {
    thread
        .shutdownGracefully(0, 2, TimeUnit.SECONDS)
        .awaitUninterruptibly(END_SECONDS, TimeUnit.SECONDS);
    listener.ended(crash);
  }

  private void turn() {
    try {
      for (int tasks = 0; tasks < TURN && !stopped.get() && !mailbox.isEmpty(); tasks++) {
        mailbox.remove().run();
        listener.afterEach();
      }
      for (Runnable task = nextAtEnd(); task != null; task = nextAtEnd()) {
        task.run();
      }
    } catch (Throwable e) {
      crash = e;
      stop();
    }
    if (stopped.get()) {
      mailbox.clear();
      return;
    }
    due.set(false);
    if (!mailbox.isEmpty()) {
      // As a task of Netty, the next turn comes before the next read.
      thread.execute(turn);
    }
  }

  private @Nullable Runnable nextAtEnd() {
    Runnable urgent = urgentEndOfTurn.poll();
    return urgent == null ? endOfTurn.poll() : urgent;
  }

  /** Runs a turn directly after each read, which is cheaper than queueing it as a task. */
  private final class LoopThread extends SingleThreadIoEventLoop {
    LoopThread(String name) {
      super(null, new DefaultThreadFactory(name, true), NioIoHandler.newFactory());
    }

    void wake() {
      if (!inEventLoop()) {
        wakeup(false);
      }
    }

    private boolean turnDue() {
      return started && due.get() && !stopped.get();
    }

    /** Netty waits for the sockets only if this is false. */
    @Override
    protected boolean hasTasks() {
      return turnDue() || super.hasTasks();
    }

    @Override
    protected int runIo() {
      int handled = super.runIo();
      while (turnDue()) {
        turn();
        if (super.hasTasks() || hasScheduledTasks() || stopped.get()) {
          break;
        }
        handled = super.runIo();
      }
      return handled;
    }
  }
}
