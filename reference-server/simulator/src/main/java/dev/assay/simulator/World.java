package dev.assay.simulator;

import dev.assay.core.run.Seed;
import dev.assay.core.runner.VirtualTimeDriver;
import java.util.Locale;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Virtual time with a seed, and a hash of all events. */
public final class World extends VirtualTimeDriver {
  private final Seed seed;
  private @Nullable Consumer<String> trace;
  private long hash = 0xcbf29ce484222325L;

  public World(Seed seed) {
    this.seed = seed;
  }

  public Seed seed() {
    return seed;
  }

  /** Runs until a time, or until a condition holds; returns whether it holds. */
  public boolean runUntil(long nanos, BooleanSupplier condition) {
    if (runUntil(condition, nanos)) {
      return true;
    }
    advanceTo(nanos);
    return condition.getAsBoolean();
  }

  /** Reports every event that enters the trace hash as a line of text. */
  public void traceTo(Consumer<String> lines) {
    trace = lines;
  }

  /** Mixes an event and the time into the trace hash; {@code detail} must be deterministic. */
  void witness(String who, String what, long detail) {
    hash = mix(hash ^ now());
    hash = mix(hash ^ who.hashCode());
    hash = mix(hash ^ what.hashCode());
    hash = mix(hash ^ detail);
    if (trace != null) {
      // The task counts reveal an extra scheduled task long before it runs.
      trace.accept(
          String.format(
              Locale.ROOT,
              "%d ns, task %d of %d: %s %s %x",
              now(),
              executed(),
              given(),
              who,
              what,
              detail));
    }
  }

  /** Equal for two runs that did the same things at the same times in the same order. */
  public long traceHash() {
    return hash;
  }

  private static long mix(long bits) {
    long z = (bits ^ (bits >>> 32)) * 0xd6e8feb86659fd93L;
    return z ^ (z >>> 29);
  }

  static long hashOf(byte[] bytes) {
    long hash = bytes.length;
    for (byte each : bytes) {
      hash = hash * 0x100000001b3L + (each & 0xff);
    }
    return mix(hash);
  }
}
