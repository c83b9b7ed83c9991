package dev.assay.checker.run;

import dev.assay.checker.history.Entry;
import dev.assay.checker.history.Events;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.ToLongFunction;

/**
 * The {@link Events#PACE} event. A time is -1 if it was not measured.
 *
 * @param obstacle why the stretches ended early; else empty
 */
public record StretchPace(
    long stretches,
    long millis,
    long elections,
    long electionMillis,
    long restartMillis,
    String obstacle) {
  /** Empty for a run without stretches. */
  public static Optional<StretchPace> of(List<Entry> history) {
    return Events.of(history, Events.PACE).findFirst().map(StretchPace::of);
  }

  public static StretchPace of(Entry event) {
    Map<?, ?> fields = Events.fields(event);
    ToLongFunction<String> number = name -> fields.get(name) instanceof Long value ? value : -1;
    return new StretchPace(
        number.applyAsLong("stretches"),
        number.applyAsLong("millis"),
        number.applyAsLong("elections"),
        number.applyAsLong("electionMillis"),
        number.applyAsLong("restartMillis"),
        Objects.toString(fields.get("obstacle"), ""));
  }

  /** One line without a final period. */
  public String text() {
    return String.format(
            Locale.ROOT,
            "%,d %s of faults and %,d %s in %.1f s",
            stretches,
            stretches == 1 ? "stretch" : "stretches",
            elections,
            elections == 1 ? "election" : "elections",
            millis / 1e3)
        + (electionMillis < 0 ? "" : "; an election took " + electionMillis + " ms")
        + (restartMillis < 0 ? "" : "; a restart took " + restartMillis + " ms")
        + (obstacle.isEmpty() ? "" : "; ended early: " + obstacle);
  }
}
