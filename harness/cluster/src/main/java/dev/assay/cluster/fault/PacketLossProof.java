package dev.assay.cluster.fault;

import dev.assay.cluster.fault.LinkProbe.Series;
import dev.assay.core.fault.ActionKind;
import dev.assay.core.fault.Evidence;
import dev.assay.core.fault.FaultAction;
import dev.assay.core.fault.FaultAction.Link;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;

/** Proves a {@code loss}. Each link must lose test messages, and none before and afterwards. */
final class PacketLossProof implements LinkFaults.Proof {
  /** Even at 5 % loss, a link loses one of this many messages with a probability of 95 %. */
  private static final int CALM = 60;

  private final FaultyLinks links;
  private final LinkOverlap overlap;
  private final FaultAction fault;
  private List<Series> before = List.of();
  private FaultyLinks.@Nullable Counters counters;

  PacketLossProof(FaultyLinks links, LinkOverlap overlap, FaultAction fault) {
    this.links = links;
    this.overlap = overlap;
    this.fault = fault;
  }

  @Override
  public Evidence inject() throws IOException, InterruptedException {
    return links.prove(
        fault,
        _ -> {
          if (counters == null) {
            before = untilWhole(() -> overlap.baseline(fault.links()), 1);
            counters = links.begin(fault);
          }
          return counters.addTo(lossy());
        });
  }

  private Evidence lossy() throws IOException, InterruptedException {
    List<Series> seen = links.probeLoss(overlap.measurable(fault.links()), FaultyLinks.UNTIL_LOST);
    if (seen.isEmpty()) {
      return Evidence.unproven(LinkOverlap.NOT_MEASURED.proof());
    }
    boolean each = seen.stream().allMatch(series -> series.lost() > 0 && !series.dead());
    int lostBefore = sum(before, Series::lost);
    String proof =
        "with %d %% loss, %s%s%s"
            .formatted(
                LinkFaults.percent(fault),
                words(seen),
                each ? "" : ", but some links lost none or all",
                before.isEmpty() ? "" : " (" + lostBefore + " before the fault)");
    return new Evidence(each && lostBefore == 0, proof, details(seen));
  }

  @Override
  public Evidence healed() throws IOException, InterruptedException {
    List<Series> seen = untilWhole(() -> overlap.healthy(fault.links(), ActionKind.LOSS), CALM);
    return seen.isEmpty()
        ? LinkOverlap.NOT_MEASURED
        : new Evidence(sum(seen, Series::lost) == 0, words(seen), details(seen));
  }

  private List<Series> untilWhole(Supplier<List<Link>> selection, int messages)
      throws IOException, InterruptedException {
    return LinkOverlap.untilPassed(
        selection,
        some -> links.probeLoss(some, messages),
        Series::link,
        series -> series.lost() == 0,
        LinkOverlap.HEALTHY_LIMIT);
  }

  private static String words(List<Series> seen) {
    return "the links (%s) lost %d of %d test messages"
        .formatted(
            EvidenceText.links(seen.stream().map(Series::link).toList()),
            sum(seen, Series::lost),
            sum(seen, Series::sent));
  }

  private static Map<String, Object> details(List<Series> seen) {
    return Map.of(
        "probes", (long) sum(seen, Series::sent), "probesLost", (long) sum(seen, Series::lost));
  }

  private static int sum(List<Series> seen, ToIntFunction<Series> count) {
    return seen.stream().mapToInt(count).sum();
  }
}
