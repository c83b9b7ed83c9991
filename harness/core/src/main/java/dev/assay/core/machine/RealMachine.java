package dev.assay.core.machine;

import dev.assay.core.proc.ProcessTree;
import java.io.IOException;
import java.net.Socket;
import java.time.Duration;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** The computer on which Assay runs. */
final class RealMachine implements Machine {
  static final Machine INSTANCE = new RealMachine();
  static final ScopedValue<Machine> CURRENT = ScopedValue.newInstance();

  private RealMachine() {}

  private record RealTask(Thread thread) implements Task {
    @Override
    public void interrupt() {
      thread.interrupt();
    }

    @Override
    public boolean join(Duration limit) throws InterruptedException {
      return thread.join(limit);
    }
  }

  @Override
  public boolean isVirtual() {
    return false;
  }

  @Override
  public long nanos() {
    return System.nanoTime();
  }

  @Override
  public long wallMillis() {
    return System.currentTimeMillis();
  }

  @Override
  public void sleep(Duration time) throws InterruptedException {
    Thread.sleep(time);
  }

  @Override
  public Task start(ThreadFactory real, Runnable work) {
    Thread thread = real.newThread(work);
    thread.start();
    return new RealTask(thread);
  }

  @Override
  public void after(Duration delay, Runnable work) {
    CompletableFuture.delayedExecutor(delay.toNanos(), TimeUnit.NANOSECONDS).execute(work);
  }

  @Override
  public <T> CompletableFuture<T> completeAfter(
      Duration limit, CompletableFuture<T> future, T value) {
    return future.completeOnTimeout(value, limit.toNanos(), TimeUnit.NANOSECONDS);
  }

  @Override
  public <T> T await(CompletableFuture<T> future, Duration limit)
      throws InterruptedException, ExecutionException, TimeoutException {
    return future.get(limit.toNanos(), TimeUnit.NANOSECONDS);
  }

  @Override
  public void waitOn(Object monitor, Duration limit) throws InterruptedException {
    TimeUnit.NANOSECONDS.timedWait(monitor, Math.max(1, limit.toNanos()));
  }

  @Override
  public void wakeAll(Object monitor) {
    monitor.notifyAll();
  }

  @Override
  public Process launch(ProcessBuilder program) throws IOException {
    return program.start();
  }

  @Override
  public void kill(Process program) {
    ProcessTree.kill(program);
  }

  @Override
  public String uniqueName() {
    return UUID.randomUUID().toString();
  }

  @Override
  public Socket socket() {
    return new Socket();
  }
}
