package dev.assay.nemesis;

import dev.assay.checker.invariant.NodeState;
import dev.assay.core.fault.LossLimit;
import dev.assay.core.spi.Cluster.NodeStatus;
import dev.assay.core.view.ClusterView;
import dev.assay.history.fault.FaultKind;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the nodes that lack data to a minority, for a system with a {@link LossLimit}. Every fault
 * passes through here, so no plan, stretch, schedule or shrunk run can exceed the claim.
 *
 * <p>A node lacks data from a fault's injection until it has passed a <em>target</em>: the highest
 * position that the other voters report after the heal, while one of them leads. A node that
 * reports no position therefore lacks data for the rest of the run. Confined to the driver.
 */
final class LostData implements ClusterView.Listener {
  /** A new leader's position may at first be below the writes that were acknowledged before. */
  private static final long SETTLE_NANOS = 1_000_000_000;

  private static final long ROUND_NANOS = 200_000_000;
  private static final long WATCH_NANOS = 5_000_000_000L;

  private final ClusterView view;
  private final List<Loss> losses = new ArrayList<>();

  private static final class Loss {
    private final int fault;
    private final String node;

    /**
     * Whether only the claim allows it. Others, such as a new member's empty disk, need no limit
     * among themselves.
     */
    private final boolean claimed;

    private long settledNanos = Long.MAX_VALUE;
    private @Nullable BigInteger target;

    private Loss(int fault, String node, boolean claimed) {
      this.fault = fault;
      this.node = node;
      this.claimed = claimed;
    }
  }

  LostData(ClusterView view) {
    this.view = view;
  }

  /** Whether this kind loses data on the node, and is allowed only for a minority. */
  boolean isLimited(FaultKind kind, String node) {
    return limit(node)
        .filter(
            it -> kind.has(FaultKind.Trait.CLAIMED) || (kind == FaultKind.POWER_LOSS && it.power()))
        .isPresent();
  }

  private boolean loses(FaultKind kind, String node) {
    return switch (kind) {
      case MEMBERSHIP, BIT_FLIP, TRUNCATE -> limit(node).isPresent();
      case DISK_ERROR -> limit(node).filter(LossLimit::power).isPresent();
      default -> isLimited(kind, node);
    };
  }

  /** Those of the nodes that this kind may hit now. Earlier ones are preferred. */
  List<String> allowed(FaultKind kind, List<String> nodes) {
    Set<String> lacking = new TreeSet<>();
    losses.forEach(loss -> lacking.add(loss.node));
    List<String> allowed = new ArrayList<>();
    for (String node : nodes) {
      List<String> voters = voters(node);
      boolean limited =
          isLimited(kind, node)
              || (loses(kind, node) && behind().stream().anyMatch(voters::contains));
      long others = voters.stream().filter(it -> !it.equals(node) && lacking.contains(it)).count();
      if (!limited || !voters.contains(node) || 2 * (others + 1) < voters.size()) {
        allowed.add(node);
        lacking.add(node);
      }
    }
    return allowed;
  }

  /** Whether waiting may let another node of this one's group lose data. */
  boolean mayCatchUp(String node) {
    return limit(node).filter(it -> !it.position().isEmpty()).isPresent();
  }

  /** The nodes that have lost data under the claim, and have not been seen to catch up. */
  List<String> behind() {
    return losses.stream().filter(loss -> loss.claimed).map(loss -> loss.node).distinct().toList();
  }

  /** The nodes of this one's group that lack data for any reason, and are back from that fault. */
  List<String> recovering(String node) {
    return losses.stream()
        .filter(loss -> loss.settledNanos < Long.MAX_VALUE)
        .map(loss -> loss.node)
        .filter(voters(node)::contains)
        .distinct()
        .toList();
  }

  void begun(int fault, FaultKind kind, List<String> nodes) {
    nodes.stream()
        .filter(node -> loses(kind, node))
        .forEach(node -> losses.add(new Loss(fault, node, isLimited(kind, node))));
    publish();
  }

  void skipped(int fault) {
    losses.removeIf(loss -> loss.fault == fault);
    publish();
  }

  void healed(int fault) {
    for (Loss loss : losses) {
      if (loss.fault == fault) {
        loss.settledNanos = view.driver().now() + SETTLE_NANOS;
        if (mayCatchUp(loss.node)) {
          view.driver().at(loss.settledNanos, () -> watch(loss));
        }
      }
    }
  }

  /** Stretches ask followers only rarely, and would meanwhile have to skip their losses. */
  private void watch(Loss loss) {
    view.poll(
        voters(loss.node),
        ROUND_NANOS,
        () -> !losses.contains(loss),
        () -> view.driver().now() - loss.settledNanos > WATCH_NANOS,
        _ -> {});
  }

  @Override
  public void answered(String node) {
    losses.stream().filter(loss -> loss.target == null).forEach(loss -> loss.target = target(loss));
    if (losses.removeIf(this::hasCaughtUp)) {
      publish();
    }
  }

  private boolean hasCaughtUp(Loss loss) {
    return loss.target != null
        && position(loss.node, loss).filter(own -> own.compareTo(loss.target) > 0).isPresent();
  }

  private @Nullable BigInteger target(Loss loss) {
    List<String> voters = voters(loss.node);
    List<Optional<BigInteger>> others =
        voters.stream().filter(it -> !it.equals(loss.node)).map(it -> position(it, loss)).toList();
    boolean led = voters.stream().anyMatch(it -> view.is(it, loss.settledNanos, LostData::leads));
    return led && others.stream().allMatch(Optional::isPresent)
        ? others.stream().flatMap(Optional::stream).max(Comparator.naturalOrder()).orElse(null)
        : null;
  }

  private static boolean leads(NodeStatus status) {
    return status.leads() || status.servesUnled();
  }

  private Optional<BigInteger> position(String node, Loss loss) {
    String name = limit(node).map(LossLimit::position).orElse("");
    return view.answer(node, loss.settledNanos)
        .map(ClusterView.Answer::status)
        .filter(NodeStatus::serves)
        .flatMap(status -> NodeState.parseInteger(status.state().getOrDefault(name, "")));
  }

  private void publish() {
    view.reach().lackingData(!behind().isEmpty());
  }

  private Optional<LossLimit> limit(String node) {
    return view.cluster().lossLimit(node);
  }

  private List<String> voters(String member) {
    return view.groups().main().contains(member)
        ? view.voters()
        : view.groups().containing(List.of(member)).findFirst().orElseThrow();
  }
}
