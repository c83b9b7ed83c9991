package dev.assay.engine;

import java.time.Instant;

/** The real clock of runs and commands; {@code beganNanos} is from {@link System#nanoTime}. */
public record Stopwatch(Instant began, long beganNanos) {
  public Stopwatch() {
    this(Instant.now(), System.nanoTime());
  }

  public long nanos() {
    return System.nanoTime() - beganNanos;
  }

  public long millis() {
    return nanos() / 1_000_000;
  }

  public double seconds() {
    return nanos() / 1e9;
  }
}
