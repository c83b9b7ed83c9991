package dev.assay.ring.view;

import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;

/** An ensemble that comes or goes, and how far that is. */
public record Change(Phase phase, Ensemble ensemble) {
  /**
   * In a view with a change of the first two kinds, what will have another owner is not written.
   */
  public enum Phase {
    /** It will own something, and gets it now. */
    JOINING,
    /** It owns something, which others get now. */
    LEAVING,
    /** It owns its part, and the others still have to forget that. */
    JOINED,
    /** It owns nothing, and still has to forget what it had. */
    LEFT;

    /** Whether some keys have no writes now. */
    public boolean moves() {
      return this == JOINING || this == LEAVING;
    }

    Phase done() {
      return this == JOINING ? JOINED : LEFT;
    }

    public String word() {
      return name().toLowerCase(Locale.ROOT);
    }

    static Optional<Phase> of(String word) {
      return Arrays.stream(values()).filter(each -> each.word().equals(word)).findAny();
    }
  }
}
