package dev.assay.virtual.time;

import dev.assay.core.machine.Machine;
import dev.assay.core.run.ErrorText;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Runs the harness's blocking code in a repeatable order. A <em>fiber</em> is a thread that runs
 * only while the driver waits for it, from one of the driver's tasks until it has to wait itself.
 */
public final class Fibers implements AutoCloseable {
  /** A fiber normally runs for microseconds. */
  private static final Duration STALL_LIMIT = Duration.ofSeconds(60);

  private static final int MOST_FIBERS = 4_000;

  private final Timeline timeline;
  private final Consumer<Runnable> context;
  private final Thread driver = Thread.currentThread();
  private final Deque<Carrier> idle = new ArrayDeque<>();
  private final Set<Fiber> living = new LinkedHashSet<>();
  private volatile @Nullable Fiber running;
  private volatile boolean closed;
  private @Nullable Runnable request;
  private @Nullable Throwable failure;

  /** Unwinds a fiber when the run is over. */
  private static final class Over extends Error {
    private static final long serialVersionUID = 1;
  }

  /** Call on the driver's thread. Each thread that carries fibers runs inside {@code context}. */
  public Fibers(Timeline timeline, Consumer<Runnable> context) {
    this.timeline = timeline;
    this.context = context;
  }

  /** One fiber. */
  public final class Fiber implements Machine.Task {
    private final Runnable work;
    private final List<Fiber> joining = new ArrayList<>();
    private @Nullable Carrier carrier;
    private @Nullable Object monitor;
    private boolean waiting;
    private boolean interrupted;
    private boolean ended;

    /** The number of waits that it has begun. */
    private long waits;

    private Fiber(Runnable work) {
      this.work = work;
    }

    /** Makes it test its condition again. */
    public void wake() {
      if (waiting) {
        waiting = false;
        timeline.post(() -> resume(this));
      }
    }

    /** Most deadlines outlive their wait, and must not cost two switches of threads. */
    private void expire(long wait) {
      if (wait == waits) {
        wake();
      }
    }

    @Override
    public void interrupt() {
      interrupted = true;
      wake();
    }

    @Override
    public boolean join(Duration limit) throws InterruptedException {
      joining.add(current());
      return await(() -> ended, limit);
    }
  }

  /** A real thread, which carries one fiber after another. */
  private final class Carrier {
    final Thread thread = Thread.ofPlatform().daemon().name("fiber").unstarted(this::enter);

    private void enter() {
      context.accept(this::carry);
    }

    private void carry() {
      while (true) {
        Fiber fiber = running;
        if (fiber != null && equals(fiber.carrier)) {
          run(fiber);
        } else if (closed) {
          return;
        } else {
          LockSupport.park();
        }
      }
    }

    @SuppressWarnings("CatchingUnchecked") // The driver throws it again.
    private void run(Fiber fiber) {
      try {
        fiber.work.run();
      } catch (RuntimeException | Error e) {
        failure = closed ? null : e;
      }
      var _ = Thread.interrupted();
      fiber.ended = true;
      fiber.joining.forEach(Fiber::wake);
      living.remove(fiber);
      idle.push(this);
      handBack();
    }
  }

  /** Starts a fiber with the driver's next task. */
  public Fiber start(Runnable work) {
    Fiber fiber = new Fiber(work);
    timeline.post(() -> resume(fiber));
    return fiber;
  }

  /** Runs a new fiber until it first waits. Only the driver may call this. */
  public void runNow(Runnable work) {
    resume(new Fiber(work));
  }

  private void resume(Fiber fiber) {
    if (fiber.carrier == null) {
      if (living.size() >= MOST_FIBERS) {
        throw new IllegalStateException("more than " + MOST_FIBERS + " fibers are waiting");
      }
      living.add(fiber);
      fiber.carrier = idle.isEmpty() ? newCarrier() : idle.pop();
    }
    handTo(fiber, fiber.carrier.thread);
    for (Runnable asked = request; asked != null; asked = request) {
      request = null;
      asked.run();
      handTo(fiber, fiber.carrier.thread);
    }
    if (failure != null) {
      throw new IllegalStateException(ErrorText.of(failure), failure);
    }
  }

  private Carrier newCarrier() {
    Carrier carrier = new Carrier();
    carrier.thread.start();
    return carrier;
  }

  private void handTo(Fiber fiber, Thread thread) {
    Object monitor = fiber.monitor;
    if (monitor == null) {
      running = fiber;
      LockSupport.unpark(thread);
    } else {
      synchronized (monitor) {
        running = fiber;
        monitor.notifyAll();
      }
    }
    long deadline = System.nanoTime() + STALL_LIMIT.toNanos();
    while (running != null) {
      if (System.nanoTime() - deadline > 0) {
        IllegalStateException stall = new IllegalStateException("a fiber has stalled");
        stall.setStackTrace(thread.getStackTrace());
        living.clear();
        throw stall;
      }
      LockSupport.parkNanos(STALL_LIMIT.toNanos());
    }
  }

  private void handBack() {
    running = null;
    LockSupport.unpark(driver);
  }

  private void awaitTurn(Fiber fiber) throws InterruptedException {
    Object monitor = fiber.monitor;
    handBack();
    while (!fiber.equals(running)) {
      if (monitor == null) {
        LockSupport.park();
      } else {
        synchronized (monitor) {
          monitor.wait(STALL_LIMIT.toMillis());
        }
      }
    }
  }

  public Fiber current() {
    return Objects.requireNonNull(running, "the driver must not wait");
  }

  /**
   * Waits until the condition holds, and returns false on a timeout. Code that makes it true must
   * {@link Fiber#wake} the fiber.
   */
  public boolean await(BooleanSupplier condition, Duration limit) throws InterruptedException {
    Fiber fiber = current();
    long deadline = timeline.now() + limit.toNanos();
    long wait = ++fiber.waits;
    for (boolean first = true; !condition.getAsBoolean(); first = false) {
      if (closed) {
        throw new Over();
      }
      if (Thread.interrupted() || fiber.interrupted) {
        fiber.interrupted = false;
        throw new InterruptedException();
      }
      if (timeline.now() >= deadline) {
        return false;
      }
      if (first) {
        timeline.at(deadline, () -> fiber.expire(wait));
      }
      fiber.waiting = true;
      awaitTurn(fiber);
    }
    return true;
  }

  /** Releases a monitor until {@link #wakeAll}, or until the limit. */
  public void waitOn(Object monitor, Duration limit) throws InterruptedException {
    Fiber fiber = current();
    int[] tests = {0};
    fiber.monitor = monitor;
    try {
      var _ = await(() -> tests[0]++ > 0, limit);
    } finally {
      fiber.monitor = null;
    }
  }

  @SuppressWarnings("ReferenceEquality") // A monitor is an identity.
  public void wakeAll(Object monitor) {
    living.stream().filter(fiber -> fiber.monitor == monitor).forEach(Fiber::wake);
  }

  /** Runs work on the driver's thread, as ptrace requires. Nothing else runs meanwhile. */
  public void onDriver(Runnable work) {
    Fiber fiber = running;
    if (closed) {
      return;
    }
    if (fiber == null) {
      work.run();
      return;
    }
    request = work;
    fiber.interrupted |= Thread.interrupted();
    handBack();
    while (!fiber.equals(running)) {
      LockSupport.park();
    }
  }

  /** Unwinds the waiting fibers, and ends the threads. */
  @Override
  public void close() {
    closed = true;
    failure = null;
    List.copyOf(living).forEach(this::resume);
    idle.forEach(carrier -> LockSupport.unpark(carrier.thread));
  }
}
