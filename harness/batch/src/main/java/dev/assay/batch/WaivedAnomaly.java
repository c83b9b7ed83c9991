package dev.assay.batch;

import dev.assay.batch.Circumstances.Sighting;
import dev.assay.checker.assertion.AssertionChecker;
import dev.assay.checker.verdict.AnomalyNames;
import dev.assay.history.fault.FaultKind;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The fourth field of a waiver: {@code ANOMALY [after KIND, KIND] [: TEXT]}. The optional parts
 * narrow it to one bug.
 *
 * @param name an anomaly, or {@code *}
 * @param after one of these kinds of fault must have begun before; empty for no such condition
 * @param text must occur in the {@linkplain Sighting#text description} of the violation
 */
record WaivedAnomaly(String name, List<String> after, String text) {
  private static final Pattern FORM =
      Pattern.compile("([^\\s:]+)(?:\\s+after\\s+([^:]+?))?\\s*(?::\\s*(.+))?");

  /** A bug that hides or loses a write does the same to a delete, which revives its key. */
  private static final Set<String> ALSO_OF_DELETES =
      Set.of("stale-read", "own-write-not-read", "lost-write", AnomalyNames.MISSING_AT_END);

  /**
   * The anomalies of assertions and of users' checkers are any text, so a field that has another
   * form is just a name.
   */
  static WaivedAnomaly parse(String guarantee, String field) {
    Matcher parts = FORM.matcher(field);
    if (guarantee.equals(AssertionChecker.NAME) || !parts.matches()) {
      return new WaivedAnomaly(field, List.of(), "");
    }
    List<String> after =
        parts.group(2) == null ? List.of() : List.of(parts.group(2).split("\\s*,\\s*", -1));
    return new WaivedAnomaly(parts.group(1), after, parts.group(3) == null ? "" : parts.group(3));
  }

  /** The words behind {@code after} that are no kind of fault. */
  List<String> unknownKinds() {
    return after.stream().filter(kind -> FaultKind.of(kind).isEmpty()).toList();
  }

  boolean covers(String anomaly, Sighting seen) {
    boolean named =
        name.equals(Waivers.Waiver.ANY)
            || name.equals(anomaly)
            || (anomaly.equals(AnomalyNames.REVIVED_KEY) && ALSO_OF_DELETES.contains(name));
    return named
        && seen.text().contains(text)
        && (after.isEmpty() || !Collections.disjoint(after, seen.faults()));
  }
}
