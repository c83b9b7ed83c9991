package dev.assay.core.runner;

import dev.assay.core.spi.Driver;
import java.util.function.Consumer;

/** Runs the runner's tasks on the driver until the run ends. A task that throws fails the run. */
final class RunnerTasks {
  private final Driver driver;
  private final Consumer<Throwable> crashed;
  private boolean over;

  RunnerTasks(Driver driver, Consumer<Throwable> crashed) {
    this.driver = driver;
    this.crashed = crashed;
  }

  long now() {
    return driver.now();
  }

  /** Runs a task soon; callable from any thread. */
  void soon(Runnable turn) {
    driver.post(() -> take(turn));
  }

  void at(long nanos, Runnable turn) {
    driver.at(nanos, () -> take(turn));
  }

  void after(long nanos, Runnable turn) {
    at(now() + nanos, turn);
  }

  /** Discards all further tasks. */
  void end() {
    over = true;
  }

  private void take(Runnable turn) {
    if (over) {
      return;
    }
    try {
      turn.run();
    } catch (RuntimeException | Error e) {
      over = true;
      crashed.accept(e);
    }
  }
}
