package dev.assay.core.runner;

import dev.assay.core.spi.Driver;
import java.util.function.Consumer;

/** Runs the runner's tasks on the driver until the run ends. A task that throws fails the run. */
final class RunnerTasks implements Driver {
  private final Driver driver;
  private final Consumer<Throwable> crashed;
  private boolean over;

  RunnerTasks(Driver driver, Consumer<Throwable> crashed) {
    this.driver = driver;
    this.crashed = crashed;
  }

  @Override
  public long now() {
    return driver.now();
  }

  @Override
  public void post(Runnable turn) {
    driver.post(() -> take(turn));
  }

  @Override
  public void at(long nanos, Runnable turn) {
    driver.at(nanos, () -> take(turn));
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
