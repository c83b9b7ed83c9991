package dev.assay.checker.run;

import dev.assay.checker.history.Actor;
import dev.assay.checker.history.Entry;
import dev.assay.checker.history.Events;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * A gap in the emulation of virtual time, with all who met it in a run.
 *
 * @param what what a program did and got, such as "read /proc/vmstat, which is hidden"
 * @param by the nodes, and {@code "a client program or hook"}
 * @param time when it was first met, in nanoseconds of the history
 * @param alsoOnLinux whether some Linux systems answer alike, so that a program must cope with it
 */
public record MetGap(String what, List<String> by, long time, boolean alsoOnLinux) {
  public MetGap {
    by = List.copyOf(by);
  }

  static MetGap of(Entry event) {
    Map<?, ?> fields = Events.fields(event);
    return new MetGap(
        String.valueOf(fields.get("detail")),
        List.of(
            event.actor() instanceof Actor.Node(String name) ? name : "a client program or hook"),
        event.time(),
        Boolean.TRUE.equals(fields.get(Events.ALSO_ON_LINUX)));
  }

  /** Each gap of a history once, in the order in which they were first met. */
  public static List<MetGap> all(List<Entry> history) {
    Map<List<Object>, MetGap> all = new LinkedHashMap<>();
    Events.of(history, Events.GAP)
        .map(MetGap::of)
        .forEach(gap -> all.merge(List.of(gap.what, gap.alsoOnLinux), gap, MetGap::plus));
    return List.copyOf(all.values());
  }

  private MetGap plus(MetGap later) {
    List<String> both = Stream.concat(by.stream(), later.by.stream()).distinct().sorted().toList();
    return new MetGap(what, both, time, alsoOnLinux);
  }

  /** A clause, such as "n1, n2 read /proc/vmstat, which is hidden". */
  public String text() {
    return String.join(", ", by) + " " + what;
  }
}
