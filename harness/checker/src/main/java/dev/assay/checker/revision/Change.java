package dev.assay.checker.revision;

import dev.assay.checker.history.Entry;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A line's claim that a revision gave a key this value.
 *
 * @param value null for a delete
 */
record Change(String key, @Nullable Object value, long revision, Entry line) {
  boolean deletes() {
    return value == null;
  }

  /** "the put of 7 to a1 at revision 12". */
  String text() {
    return (value == null ? "the delete of %s" : "the put of %3$.40s to %1$s")
        .concat(" at revision %2$d")
        .formatted(key, revision, value);
  }

  /** "client 3 on n2, at 1.2000 s". */
  static String source(Entry line) {
    String node = Objects.requireNonNullElse(line.answeredBy(), Objects.toString(line.node(), ""));
    return "%s%s, at %s"
        .formatted(line.actor().name(), node.isEmpty() ? "" : " on " + node, line.moment());
  }
}
