package dev.assay.checker.situation;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/**
 * The outages of one situation, from any number of runs.
 *
 * @param millis the times, in ascending order; not empty
 * @param clock as for each of them
 * @param probed as for each of them; see {@link Outage}
 * @param cutShort how many of them the end of the fault or the run has cut short
 */
public record OutageRow(
    String situation,
    Outage.Until until,
    String clock,
    List<Long> millis,
    boolean probed,
    int cutShort) {

  /** The rows of a leader come first, and those with other faults last. */
  public static final Comparator<OutageRow> ORDER =
      Comparator.comparing((OutageRow it) -> !it.isPlain())
          .thenComparing(it -> !it.situation.contains(OutageMeter.OF_LEADER))
          .thenComparing(OutageRow::situation)
          .thenComparing(OutageRow::until);

  public OutageRow {
    millis = millis.stream().sorted().toList();
  }

  /**
   * One row for each situation and each thing awaited. Where there are probed times, only those
   * count. A time that was cut short counts only if it exceeds the median of the others, since it
   * would otherwise flatter the server.
   */
  public static List<OutageRow> of(Collection<Outage> outages) {
    return outages.stream()
        .collect(Collectors.groupingBy(it -> List.of(it.situation(), it.until())))
        .values()
        .stream()
        .map(OutageRow::ofOne)
        .sorted(ORDER)
        .toList();
  }

  private static OutageRow ofOne(List<Outage> all) {
    boolean probed = all.stream().anyMatch(Outage::probed);
    List<Outage> alike = all.stream().filter(it -> it.probed() == probed).toList();
    List<Long> whole =
        alike.stream().filter(it -> !it.cutShort()).map(Outage::millis).sorted().toList();
    List<Long> kept =
        alike.stream()
            .filter(it -> !it.cutShort() || whole.isEmpty() || it.millis() > median(whole))
            .map(Outage::millis)
            .toList();
    Outage first = all.getFirst();
    return new OutageRow(
        first.situation(), first.until(), first.clock(), kept, probed, kept.size() - whole.size());
  }

  private static long median(List<Long> sorted) {
    return (sorted.get((sorted.size() - 1) / 2) + sorted.get(sorted.size() / 2)) / 2;
  }

  @JsonProperty(access = JsonProperty.Access.READ_ONLY)
  public long medianMillis() {
    return median(millis);
  }

  @JsonProperty(access = JsonProperty.Access.READ_ONLY)
  public long worstMillis() {
    return millis.getLast();
  }

  @JsonProperty(access = JsonProperty.Access.READ_ONLY)
  public int count() {
    return millis.size();
  }

  /** Such as {@code kill of the leader, until a write}. */
  public String title() {
    return situation + ", until " + until.phrase();
  }

  /** Such as {@code median 831 ms, worst 1,020 ms (3 times)}, with any caveat. */
  public String figures() {
    String caveat = caveat().isEmpty() ? "" : "; " + caveat();
    return count() == 1
        ? String.format(Locale.ROOT, "%,d ms (once%s)", worstMillis(), caveat)
        : String.format(
            Locale.ROOT,
            "median %,d ms, worst %,d ms (%d times%s)",
            medianMillis(),
            worstMillis(),
            count(),
            caveat);
  }

  /** Whether it shows how one fault alone affects the service as a whole. */
  @JsonIgnore
  public boolean isPlain() {
    return !situation.endsWith(OutageMeter.AMONG_OTHERS);
  }

  /** Whether it shows how long a new leader takes to write. */
  @JsonIgnore
  public boolean isFailover() {
    return until == Outage.Until.WRITE && situation.endsWith(OutageMeter.OF_LEADER);
  }

  /** Why the times may be off; empty if they are not. */
  public String caveat() {
    List<String> all = new ArrayList<>();
    if (!probed) {
      all.add("at most, without probes");
    }
    if (cutShort > 0) {
      all.add(cutShort + " cut short, and so too low");
    }
    return String.join("; ", all);
  }
}
