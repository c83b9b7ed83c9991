package dev.assay.core.plan;

import dev.assay.core.fault.Aim;
import dev.assay.core.view.ClusterView;
import dev.assay.history.fault.FaultKind;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Keeps a fault of processes or disks that was drawn for a minority of the nodes to a minority of
 * the voters. A plan is drawn before the nodes can report which of them vote.
 */
final class VoterMinority {
  private VoterMinority() {}

  static Aim of(Aim aim, FaultKind kind, ClusterView view) {
    List<String> nodes = view.groups().main();
    List<String> voters = view.voters();
    boolean applies =
        view.cluster().learnsVoters()
            && voters.size() < nodes.size()
            && (kind.track() == FaultKind.Track.PROCESS || kind.track() == FaultKind.Track.DISK)
            && aim.size() > 0
            && 2 * aim.size() < nodes.size()
            && nodes.containsAll(aim.order());
    return applies ? limited(aim, voters, kind == FaultKind.CORE) : aim;
  }

  /** For a {@code bareQuorum}, it hits as many voters as it may. */
  static Aim limited(Aim aim, List<String> voters, boolean bareQuorum) {
    int spare = (voters.size() - 1) / 2;
    boolean onlyVoters = bareQuorum && spare > 0;
    int left = bareQuorum ? spare : Math.max(1, spare);
    List<String> order =
        Stream.concat(Stream.of(aim.first()).filter(aim.order()::contains), aim.order().stream())
            .distinct()
            .toList();
    List<String> hit = new ArrayList<>();
    for (String node : order) {
      if (hit.size() < aim.size() && (voters.contains(node) ? left-- > 0 : !onlyVoters)) {
        hit.add(node);
      }
    }
    List<String> all = Stream.concat(hit.stream(), order.stream()).distinct().toList();
    return hit.isEmpty() ? aim : new Aim(all, hit.size(), aim.first(), aim.peers(), aim.exact());
  }
}
