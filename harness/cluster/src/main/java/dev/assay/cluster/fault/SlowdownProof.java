package dev.assay.cluster.fault;

import dev.assay.cluster.proxy.TokenBucket;
import dev.assay.core.fault.ActionKind;
import dev.assay.core.fault.Evidence;
import dev.assay.core.fault.FaultAction;
import dev.assay.core.fault.FaultAction.Link;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Proves a {@code delay} or a limit of {@code bandwidth}. A test message must take the least time
 * that the fault allows, and be faster before and afterwards. For a limit it has 50 ms worth of
 * bytes, and more on a machine that is too busy to beat that time without the fault.
 */
final class SlowdownProof implements LinkFaults.Proof {
  private static final int SIZES_PER_SECOND = 20;
  private static final int MOST_SCALE = 8;

  /** No machine is expected to be faster than this. */
  private static final long PROMPT_NANOS = 2_000_000;

  /** A probe shares a throttled link with all of the servers' connections. */
  private static final Duration SLOW_LIMIT = Duration.ofSeconds(10);

  private final FaultyLinks links;
  private final LinkOverlap overlap;
  private final FaultAction fault;
  private final boolean delay;
  private int scale = 1;
  private List<LinkProbe> before = List.of();
  private FaultyLinks.@Nullable Counters counters;

  SlowdownProof(FaultyLinks links, LinkOverlap overlap, FaultAction fault) {
    this.links = links;
    this.overlap = overlap;
    this.fault = fault;
    this.delay = fault.kind() == ActionKind.DELAY;
  }

  private int bytes() {
    return delay ? 0 : Math.clamp(scale * LinkFaults.rate(fault) / SIZES_PER_SECOND, 64, 1 << 16);
  }

  /** The least time that the fault adds to a test message. */
  private long leastNanos() {
    if (delay) {
      return LinkFaults.delayOf(fault).leastNanos();
    }
    long rate = LinkFaults.rate(fault);
    return TokenBucket.nanos(bytes() - (links.isEmulated() ? 0 : TokenBucket.burst(rate)), rate);
  }

  @Override
  public Evidence inject() throws IOException, InterruptedException {
    return links.prove(
        fault,
        _ -> {
          if (counters == null) {
            measureBaseline();
            counters = links.begin(fault);
          }
          return counters.addTo(slow());
        });
  }

  private void measureBaseline() throws IOException, InterruptedException {
    if (delay) {
      Supplier<List<Link>> some =
          () -> overlap.baseline(fault.links(), ActionKind.LOSS, ActionKind.BANDWIDTH);
      before =
          leastNanos() > 0 ? untilBelow(some, leastNanos(), LinkOverlap.HEALTHY_LIMIT) : before;
      return;
    }
    Supplier<List<Link>> some = () -> overlap.baseline(fault.links());
    before = untilBelow(some, leastNanos(), Duration.ZERO);
    while (!wasFast() && scale < MOST_SCALE) {
      scale *= 2;
      Duration limit = scale == MOST_SCALE ? LinkOverlap.HEALTHY_LIMIT : Duration.ofSeconds(1);
      before = untilBelow(some, leastNanos(), limit);
    }
  }

  private boolean wasFast() {
    return before.stream().allMatch(probe -> probe.isBelow(leastNanos()));
  }

  private List<LinkProbe> untilBelow(Supplier<List<Link>> selection, long nanos, Duration limit)
      throws IOException, InterruptedException {
    return LinkOverlap.untilPassed(
        selection,
        some -> links.time(some, bytes(), LinkOverlap.PROBE_LIMIT),
        LinkProbe::link,
        probe -> probe.isBelow(nanos),
        limit);
  }

  private Evidence slow() throws IOException, InterruptedException {
    long least = leastNanos();
    ActiveLinkFaults earlier = links.active();
    List<LinkProbe> seen =
        links.time(overlap.measurable(fault.links()), bytes(), SLOW_LIMIT.plusNanos(4 * least));
    if (seen.isEmpty()) {
      return Evidence.unproven(LinkOverlap.NOT_MEASURED.proof());
    }
    // The other delays that lasted throughout must not pass for this fault's.
    ActiveLinkFaults others =
        new ActiveLinkFaults(earlier.all().stream().filter(links.active().all()::contains).toList())
            .without(fault.id());
    boolean slow =
        seen.stream().allMatch(it -> it.nanos() >= least + others.leastDelayNanos(it.link()));
    String proof =
        "test messages%s on the links (%s) took at least %s (expected: %s or more)%s"
            .formatted(
                delay ? "" : " of " + bytes() + " bytes",
                LinkProbe.links(seen),
                EvidenceText.millis(seen.stream().mapToLong(LinkProbe::nanos).min().orElse(-1)),
                EvidenceText.millis(least),
                before.isEmpty()
                    ? ""
                    : "; before the fault they were %s%s"
                        .formatted(wasFast() ? "faster" : "slow too", LinkProbe.slowest(before)));
    boolean distinct = links.isEmulated() || (least > 0 && wasFast());
    return new Evidence(slow && distinct, proof, LinkProbe.matrix(seen));
  }

  @Override
  public Evidence healed() throws IOException, InterruptedException {
    scale = MOST_SCALE;
    long bound = Math.max(leastNanos(), PROMPT_NANOS);
    List<LinkProbe> seen =
        untilBelow(
            () ->
                delay
                    ? overlap.healthy(fault.links())
                    : overlap.healthy(fault.links(), fault.kind()),
            bound,
            LinkOverlap.HEALTHY_LIMIT);
    if (seen.isEmpty()) {
      return LinkOverlap.NOT_MEASURED;
    }
    boolean fast = seen.stream().allMatch(probe -> probe.isBelow(bound));
    String fate = (fast ? "fast again" : "still slow") + LinkProbe.slowest(seen);
    String proof = "test messages on the links (%s) are %s".formatted(LinkProbe.links(seen), fate);
    return new Evidence(fast, proof, LinkProbe.matrix(seen));
  }
}
