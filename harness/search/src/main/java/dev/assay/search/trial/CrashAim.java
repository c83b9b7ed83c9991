package dev.assay.search.trial;

import java.util.List;

/** What a crash trial does, and where. */
public record CrashAim(Crash crash, CrashPoint point) {
  /**
   * Reads the features that older journals store, which begin with {@code CRASH@KEY}, {@code CRASH
   * call CALL after PREVIOUS} and {@code CRASH file FILE after CONTEXT}. They lack the point's node
   * and step, which only a trial that has yet to run needs.
   */
  static CrashAim ofFeatures(List<String> features) {
    String[] key = features.getFirst().split("[@|]", 4);
    String event = key[3].substring(0, key[3].lastIndexOf('|'));
    String previous = features.get(1).substring((features.get(3) + " after ").length());
    String file = event.substring(event.indexOf(':') + 1);
    String context = features.get(2).substring((key[0] + " file " + file + " after ").length());
    boolean repeated = !key[3].endsWith("|");
    return new CrashAim(
        Crash.valueOf(key[0]),
        new CrashPoint(key[1], key[2], "", event, previous, context, repeated, -1, 0));
  }

  /** Equal for the same crash in different trials. Shards divide the crashes by its hash. */
  public String key() {
    return crash + "@" + point.key();
  }

  public String title() {
    String when = point.event().isEmpty() ? "the end of the phase" : point.event();
    return "%s on the %s at %s (phase: %s)"
        .formatted(crash.word(), point.role(), when, point.phase());
  }
}
