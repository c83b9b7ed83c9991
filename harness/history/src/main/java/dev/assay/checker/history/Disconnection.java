package dev.assay.checker.history;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The loss of the harness's connection to a node's host, which ends a run.
 *
 * @param heardNanos the last time at which all hosts are known to have been connected
 */
public record Disconnection(Entry event, long heardNanos) {
  /** The name of the node's event; value: {@code detail}. */
  public static final String EVENT = "disconnected";

  private static final Pattern SILENT =
      Pattern.compile("(?:; )?last heard (\\d{1,12}) ms earlier$");

  /** The event's detail, for a host that has been silent for {@code millis}. */
  public static String detail(String host, String why, long millis) {
    return "host %s: %s; last heard %d ms earlier".formatted(host, why, millis);
  }

  /** The earliest loss in a history. */
  public static Optional<Disconnection> in(List<Entry> history) {
    return Events.of(history, EVENT)
        .map(Disconnection::of)
        .min(Comparator.comparingLong(Disconnection::heardNanos));
  }

  private static Disconnection of(Entry event) {
    Matcher silent = SILENT.matcher(String.valueOf(Events.fields(event).get("detail")));
    long millis = silent.find() ? Long.parseLong(silent.group(1)) : 0;
    return new Disconnection(event, event.time() - millis * 1_000_000);
  }

  /** The lines that the loss cannot have affected. */
  public List<Entry> before(List<Entry> history) {
    return history.stream().takeWhile(entry -> entry.time() < heardNanos).toList();
  }

  public String reason() {
    String why = SILENT.matcher(String.valueOf(Events.fields(event).get("detail"))).replaceAll("");
    return ("The SSH connection to %s was lost (%s), so only the run's first %d ms were checked,"
            + " up to the last contact.")
        .formatted(event.actor(), why, Math.max(0, heardNanos) / 1_000_000);
  }
}
