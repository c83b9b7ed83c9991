package raft;

import java.time.Clock;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;

/**
 * A clock that never jumps. By default, MicroRaft 0.9 measures its timeouts on the wall clock. If
 * that is set back, a follower believes for as long that a dead leader is alive, and refuses to
 * vote.
 */
final class SteadyClock {
  private SteadyClock() {}

  static Clock start() {
    Instant start = Instant.now();
    long nanos = System.nanoTime();
    InstantSource steady = () -> start.plusNanos(System.nanoTime() - nanos);
    return steady.withZone(ZoneOffset.UTC);
  }
}
