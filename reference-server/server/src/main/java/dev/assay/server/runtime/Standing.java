package dev.assay.server.runtime;

import dev.assay.server.broadcast.AtomicBroadcast.Status;
import java.time.Instant;
import java.util.List;
import java.util.function.Consumer;

/** Reports the leader, since when it leads, or why the node does not serve. Loop thread only. */
final class Standing {
  private static final long FIRST_REMINDER_NANOS = 5_000_000_000L;

  private final PeerLinks links;
  private final Datagrams datagrams;
  private final Consumer<String> lines;
  private Status seen = new Status("starting", 0, 0);
  private long sinceNanos;
  private Instant since = Instant.EPOCH;
  private long pauseNanos;

  /** {@code lines} gets a line for each change, and reminders while the node does not serve. */
  Standing(PeerLinks links, Datagrams datagrams, Consumer<String> lines) {
    this.links = links;
    this.datagrams = datagrams;
    this.lines = lines;
  }

  /** Records the node's status; returns whether its mode or epoch has changed. */
  boolean changed(Status now) {
    boolean changed = !seen.mode().equals(now.mode()) || seen.epoch() != now.epoch();
    if (changed) {
      seen = now;
      sinceNanos = SystemClock.nanos();
      since = Instant.ofEpochMilli(SystemClock.wallMillis());
      pauseNanos = FIRST_REMINDER_NANOS;
      lines.accept(line());
    } else if (now.mode().equals("looking") && SystemClock.nanos() - sinceNanos > pauseNanos) {
      pauseNanos *= 2;
      lines.accept(line());
    }
    return changed;
  }

  /** The time since the last change. */
  long millis() {
    return (SystemClock.nanos() - sinceNanos) / 1_000_000;
  }

  /** The status in one line, which starts with the time of the last change. */
  String line() {
    if (seen.mode().equals("looking")) {
      List<String> missing = datagrams.unreachable();
      return "%s not serving: looking for a leader, last epoch %d%s"
          .formatted(
              since,
              seen.epoch(),
              missing.isEmpty() ? "" : "; unreachable: " + String.join(", ", missing));
    }
    boolean follows = List.of("follower", "observer").contains(seen.mode());
    return "%s serving as %s%s, epoch %d"
        .formatted(
            since, seen.mode(), follows ? " of server " + links.dialled() : "", seen.epoch());
  }
}
