package dev.assay.checker.situation;

import com.fasterxml.jackson.annotation.JsonValue;
import java.util.Locale;

/**
 * How long clients had to wait after one fault.
 *
 * @param situation the fault and whom it hit, such as {@code kill of the leader}
 * @param clock {@code real}, {@code virtual} or {@code simulated}
 * @param fault the id of the fault in its run
 * @param probed whether probes were sent. Otherwise, a client that was waiting for a lost request
 *     may have made the time too long.
 * @param cutShort whether the fault or the run ended first, so that the time may be too short
 */
public record Outage(
    String situation,
    Until until,
    long millis,
    String clock,
    long fault,
    boolean probed,
    boolean cutShort) {

  /** What the clients waited for. */
  public enum Until {
    WRITE("a write"),
    READ("a read"),
    GRANT("the next grant"),
    DEPARTURE("it is unlisted");

    private final String phrase;

    Until(String phrase) {
      this.phrase = phrase;
    }

    /** What follows the word "until". */
    public String phrase() {
      return phrase;
    }

    @JsonValue
    public String word() {
      return name().toLowerCase(Locale.ROOT);
    }
  }
}
