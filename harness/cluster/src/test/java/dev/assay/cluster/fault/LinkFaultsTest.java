package dev.assay.cluster.fault;

import static org.assertj.core.api.Assertions.assertThat;

import dev.assay.cluster.Deadline;
import dev.assay.core.fault.ActionKind;
import dev.assay.core.fault.Evidence;
import dev.assay.core.fault.FaultAction;
import dev.assay.core.fault.FaultAction.Link;
import dev.assay.core.fault.Traffic;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The proofs, on links whose faults may fail to work. */
final class LinkFaultsTest {
  private static final Link FORTH = new Link("n1", "n2");
  private static final Link BACK = new Link("n2", "n1");
  private static final Link OTHER = new Link("n1", "n3");

  private final Pretended links = new Pretended();
  private final LinkFaults faults = new LinkFaults(links);

  private static FaultAction fault(int id, ActionKind kind, Link... hit) {
    return new FaultAction(id, kind, List.of(), List.of(hit), Map.of());
  }

  @ParameterizedTest
  @EnumSource(names = {"CUT", "DELAY", "LOSS", "BANDWIDTH"})
  void aFaultIsProvenOnlyIfEachLinkShowsIt(ActionKind kind) throws Exception {
    FaultAction fault = fault(0, kind, FORTH, BACK);
    assertThat(faults.inject(fault).proven()).isTrue();
    assertThat(faults.heal(fault).proven()).isTrue();

    links.works = (_, link) -> link.equals(FORTH);
    assertThat(faults.inject(fault).proven()).isFalse();
  }

  @ParameterizedTest
  @EnumSource(names = {"DELAY", "BANDWIDTH"})
  void anEarlierDelayDoesNotPassForTheFault(ActionKind kind) throws Exception {
    assertThat(faults.inject(fault(0, ActionKind.DELAY, FORTH)).proven()).isTrue();
    links.works = (fault, _) -> fault.id() == 0;
    assertThat(faults.inject(fault(1, kind, FORTH)).proven()).isFalse();
  }

  @Test
  void linksThatOtherFaultsSpareServeAsControls() throws Exception {
    var _ = faults.inject(fault(0, ActionKind.LOSS, BACK));
    Evidence cut = faults.inject(fault(1, ActionKind.CUT, FORTH));
    assertThat(cut.details()).containsOnlyKeys("n1->n2", "n1->n3");
    assertThat(cut.proof()).contains("the uncut link n1 to n3");
  }

  @Test
  void aCutIsUnprovenIfNoProbeWorks() throws Exception {
    links.deaf = true;
    Evidence cut = faults.inject(fault(0, ActionKind.CUT, FORTH));
    assertThat(cut.proven()).isFalse();
    assertThat(cut.proof()).contains("also lost on uncut links");
  }

  @Test
  void aHealProbesOnlyTheLinksThatNoOtherFaultCuts() throws Exception {
    FaultAction first = fault(0, ActionKind.CUT, FORTH, BACK);
    var _ = faults.inject(first);
    var _ = faults.inject(fault(1, ActionKind.CUT, FORTH));
    Evidence healed = faults.heal(first);
    assertThat(healed.proven()).isTrue();
    assertThat(healed.details()).containsOnlyKeys("n2->n1");
  }

  @Test
  void aLinkThatNeverPassesIsReportedWhenTimeIsUp() throws Exception {
    List<Link> seen =
        LinkOverlap.untilPassed(
            links::all, some -> some, link -> link, FORTH::equals, Duration.ofMillis(10));
    assertThat(seen).containsExactly(FORTH, BACK, OTHER);
  }

  private static final class Pretended implements FaultyLinks {
    private ActiveLinkFaults active = ActiveLinkFaults.NONE;
    private BiPredicate<FaultAction, Link> works = (_, _) -> true;
    private boolean deaf;

    private long working(Link link, ActionKind kind) {
      return active.on(link, kind).filter(fault -> works.test(fault, link)).count();
    }

    @Override
    public List<LinkProbe> probe(List<Link> some, int bytes, Duration limit) {
      return some.stream().map(this::probe).toList();
    }

    private LinkProbe probe(Link link) {
      boolean arrived = !deaf && working(link, ActionKind.CUT) == 0;
      long delayed = working(link, ActionKind.DELAY) * 50_000_000;
      long nanos = 100_000 + delayed + working(link, ActionKind.BANDWIDTH) * 50_000_000;
      return new LinkProbe(link, "", arrived, arrived ? nanos : -1, delayed);
    }

    @Override
    public List<LinkProbe.Series> probeLoss(List<Link> some, int wanted) {
      return some.stream()
          .map(link -> new LinkProbe.Series(link, 9, (int) working(link, ActionKind.LOSS), false))
          .toList();
    }

    @Override
    public Counters begin(FaultAction fault) {
      active = active.with(fault);
      return Counters.NONE;
    }

    @Override
    public Counters end(FaultAction fault) {
      active = active.without(fault.id());
      return Counters.NONE;
    }

    @Override
    public Set<ActionKind> kinds() {
      return LinkFaults.KINDS;
    }

    @Override
    public List<Link> all() {
      return List.of(FORTH, BACK, OTHER);
    }

    @Override
    public ActiveLinkFaults active() {
      return active;
    }

    @Override
    public Evidence reset(FaultAction fault) {
      return Evidence.inapplicable("there are no connections");
    }

    @Override
    public Optional<DeadConnections.Victim> sever(FaultAction fault, Deadline deadline) {
      return Optional.empty();
    }

    @Override
    public Optional<Traffic> traffic() {
      return Optional.empty();
    }

    @Override
    public Set<ActionKind> masking() {
      return Set.of(ActionKind.CUT);
    }

    @Override
    public Evidence prove(FaultAction fault, FaultFamily.Step proof)
        throws IOException, InterruptedException {
      return proof.of(fault);
    }

    @Override
    public Evidence requireUsed(FaultAction fault, Evidence probes) {
      return probes;
    }
  }
}
