package dev.assay.ring.view;

import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;

/** A join or leave in progress, and its phase. */
public record Change(Phase phase, Ensemble ensemble) {
  /** In the first two phases, writes to the keys that move are blocked. */
  public enum Phase {
    /** Its future keys are being copied to it. */
    JOINING,
    /** Its keys are being copied to the others. */
    LEAVING,
    /** It owns its keys; the others must still delete their copies. */
    JOINED,
    /** It owns nothing, and must still delete its copies. */
    LEFT;

    /** Whether some keys are frozen. */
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
