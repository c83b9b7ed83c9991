package dev.assay.checker.play;

import dev.assay.checker.history.Actor;
import dev.assay.checker.history.Entry;
import dev.assay.checker.history.EntryType;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Writes the lines of histories for tests. */
final class Lines {
  private final List<Entry> kept = new ArrayList<>();
  private long index;

  Lines line(EntryType type, int process, String f, @Nullable Object value) {
    return line(type, new Actor.Client(process), f, value, "n" + process % 2, null);
  }

  Lines line(
      EntryType type,
      Actor actor,
      String f,
      @Nullable Object value,
      @Nullable String node,
      @Nullable String key) {
    kept.add(
        Entry.line(index, type, actor, f, value)
            .withTime(index * 1_000_000)
            .withKey(key)
            .withNode(node));
    index++;
    return this;
  }

  Lines invoke(int process, String f, @Nullable Object value) {
    return line(EntryType.INVOKE, process, f, value);
  }

  List<Entry> entries() {
    return List.copyOf(kept);
  }
}
