package dev.assay.server.runtime;

import dev.assay.server.broadcast.AtomicBroadcast.Status;
import java.time.Instant;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Tells who leads, since when, and why a node does not serve. Only on the loop's thread. */
final class Standing {
  private static final long FIRST_REMINDER_NANOS = 5_000_000_000L;

  private final PeerLinks links;
  private final Supplier<List<String>> unreachable;
  private final Consumer<String> lines;
  private final SystemClock clock = new SystemClock();
  private Status seen = new Status("starting", 0, 0);
  private long sinceNanos;
  private Instant since = Instant.EPOCH;
  private long pauseNanos;

  /**
   * Says nothing yet.
   *
   * @param unreachable the other servers that cannot be reached, each with the reason
   * @param lines is told whenever something has changed, and now and then why nothing changes
   */
  Standing(PeerLinks links, Supplier<List<String>> unreachable, Consumer<String> lines) {
    this.links = links;
    this.unreachable = unreachable;
    this.lines = lines;
  }

  /** Looks at what the node says now; whether its mode or epoch is another than before. */
  boolean changed(Status now) {
    boolean changed = !seen.mode().equals(now.mode()) || seen.epoch() != now.epoch();
    if (changed) {
      seen = now;
      sinceNanos = clock.nanos();
      since = Instant.ofEpochMilli(clock.wallMillis());
      pauseNanos = FIRST_REMINDER_NANOS;
      lines.accept(line());
    } else if (now.mode().equals("looking") && clock.nanos() - sinceNanos > pauseNanos) {
      pauseNanos *= 2;
      lines.accept(line());
    }
    return changed;
  }

  /** How long it has been so. */
  long millis() {
    return (clock.nanos() - sinceNanos) / 1_000_000;
  }

  /** In one line, beginning with the time since when. */
  String line() {
    if (seen.mode().equals("looking")) {
      List<String> missing = unreachable.get();
      return "%s not serving: looking for a leader, last epoch %d%s"
          .formatted(
              since,
              seen.epoch(),
              missing.isEmpty() ? "" : "; not reached: " + String.join(", ", missing));
    }
    boolean follows = List.of("follower", "observer").contains(seen.mode());
    return "%s serving as %s%s, epoch %d"
        .formatted(
            since, seen.mode(), follows ? " of server " + links.dialled() : "", seen.epoch());
  }
}
