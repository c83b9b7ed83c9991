package dev.assay.search.trial;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonValue;
import java.util.stream.Stream;

/** What the first pass of the crash search needs a state for. One state meets a goal for all. */
public record Goal(Kind kind, String subject) {
  /**
   * Journals store a goal as its kind's prefix and its subject. The first prefix that fits counts.
   */
  public enum Kind {
    /** A kill before a sync in normal operation. The subject is the file's name. */
    UNSYNCED_DATA("special unsynced data in "),
    /** Another crash that no live trial is likely to cause. */
    SPECIAL("special "),
    END_OF_PHASE("end of "),
    /** The crash that matters most at a point. */
    POINT("");

    private final String prefix;

    Kind(String prefix) {
      this.prefix = prefix;
    }

    public Goal of(String subject) {
      return new Goal(this, subject);
    }
  }

  @JsonCreator(mode = JsonCreator.Mode.DELEGATING)
  public static Goal read(String stored) {
    Kind kind =
        Stream.of(Kind.values())
            .filter(it -> stored.startsWith(it.prefix))
            .findFirst()
            .orElseThrow();
    return kind.of(stored.substring(kind.prefix.length()));
  }

  @JsonValue
  public String stored() {
    return kind.prefix + subject;
  }

  /** Whether its state comes before all others. */
  public boolean isSpecial() {
    return kind == Kind.UNSYNCED_DATA || kind == Kind.SPECIAL;
  }
}
