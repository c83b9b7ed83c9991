package dev.assay.cluster.proxy;

import java.util.concurrent.TimeUnit;

/**
 * A token bucket that assigns each request the time at which it may pass, first come first served,
 * so that the long-run rate stays within the limit. Not thread-safe.
 */
public final class TokenBucket {
  private static final long SECOND = TimeUnit.SECONDS.toNanos(1);

  private final long bytesPerSecond;
  private final long burstNanos;
  private long emptyNanos;

  /** Creates a full bucket. {@code burstBytes} may pass at once after a pause; it may be 0. */
  public TokenBucket(long bytesPerSecond, long burstBytes, long nowNanos) {
    if (bytesPerSecond <= 0 || burstBytes < 0) {
      throw new IllegalArgumentException(
          "invalid bandwidth: %d bytes/s, burst %d".formatted(bytesPerSecond, burstBytes));
    }
    this.bytesPerSecond = bytesPerSecond;
    this.burstNanos = nanos(burstBytes, bytesPerSecond);
    this.emptyNanos = nowNanos - burstNanos;
  }

  /** The burst size of a throttled link, which passes 10 ms worth of bytes at once. */
  public static int burst(long bytesPerSecond) {
    return Math.clamp(bytesPerSecond / 100, 1, Integer.MAX_VALUE);
  }

  /** The transfer time of {@code bytes} at this rate. */
  public static long nanos(long bytes, long bytesPerSecond) {
    return Math.multiplyExact(bytes, SECOND) / bytesPerSecond;
  }

  /** Takes tokens for {@code bytes}, and returns the time at which they may pass. */
  public long take(long bytes, long nowNanos) {
    long from = Math.max(emptyNanos - nowNanos, -burstNanos) + nowNanos;
    emptyNanos = from + nanos(bytes, bytesPerSecond);
    return Math.max(emptyNanos - nowNanos, 0) + nowNanos;
  }
}
