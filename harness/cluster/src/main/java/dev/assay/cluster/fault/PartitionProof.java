package dev.assay.cluster.fault;

import dev.assay.core.fault.Evidence;
import dev.assay.core.fault.FaultAction;
import dev.assay.core.fault.FaultAction.Link;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/**
 * Proves a partition, which is a {@code cut} of some links. At least one of them must be probed,
 * and none may deliver a test message, while other links do.
 */
record PartitionProof(FaultyLinks links, LinkOverlap overlap, FaultAction fault)
    implements LinkFaults.Proof {
  /** How long nothing must arrive for a link to count as dead. */
  private static final Duration SILENCE = Duration.ofMillis(300);

  @Override
  public Evidence inject() throws IOException, InterruptedException {
    // A cut takes effect at once, and does not wait for other proofs.
    FaultyLinks.Counters counters = links.begin(fault);
    return links.prove(fault, _ -> counters.addTo(silent()));
  }

  private Evidence silent() throws IOException, InterruptedException {
    List<LinkProbe> cut = links.probe(fault.links().stream().distinct().toList(), 0, SILENCE);
    List<LinkProbe> controls =
        links.probe(overlap.controls(fault.links()), 0, LinkOverlap.PROBE_LIMIT);
    boolean silent = !cut.isEmpty() && cut.stream().noneMatch(LinkProbe::arrived);
    String proof =
        "%s on the %s links (%s)%s"
            .formatted(
                silent ? "no bytes passed" : cut.isEmpty() ? "no test ran" : "data passed",
                LinkHolds.knows(fault) ? "held" : "cut",
                EvidenceText.links(fault.links()),
                links.isEmulated() ? "" : " for " + SILENCE.toMillis() + " ms" + words(controls));
    Map<String, Object> details = LinkProbe.matrix(cut);
    details.putAll(LinkProbe.matrix(controls));
    return new Evidence(silent && controls.stream().allMatch(LinkProbe::arrived), proof, details);
  }

  private static String words(List<LinkProbe> controls) {
    if (controls.isEmpty()) {
      return "; there was no uncut link to test as a control";
    }
    List<LinkProbe> lost = controls.stream().filter(probe -> !probe.arrived()).toList();
    Link first = controls.getFirst().link();
    return lost.isEmpty()
        ? "; a test message on the uncut link %s to %s took %s"
            .formatted(first.from(), first.to(), EvidenceText.millis(controls.getFirst().nanos()))
        : ", but test messages were also lost on uncut links (" + LinkProbe.links(lost) + ")";
  }

  @Override
  public Evidence healed() throws IOException, InterruptedException {
    List<LinkProbe> seen =
        LinkOverlap.untilPassed(
            () -> overlap.reachable(fault.links()),
            some -> links.probe(some, 0, LinkOverlap.PROBE_LIMIT),
            LinkProbe::link,
            LinkProbe::arrived,
            LinkOverlap.PROBE_LIMIT);
    if (seen.isEmpty()) {
      return LinkOverlap.NOT_MEASURED;
    }
    boolean alive = seen.stream().allMatch(LinkProbe::arrived);
    String fate = (alive ? "arrive again" : "are still lost") + LinkProbe.slowest(seen);
    String proof = "test messages on the links (%s) %s".formatted(LinkProbe.links(seen), fate);
    return new Evidence(alive, proof, LinkProbe.matrix(seen));
  }
}
