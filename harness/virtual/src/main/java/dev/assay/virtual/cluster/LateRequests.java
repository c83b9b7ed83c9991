package dev.assay.virtual.cluster;

import dev.assay.cluster.Deadline;
import dev.assay.cluster.MonotonicClock;
import dev.assay.cluster.fault.EvidenceText;
import dev.assay.cluster.fault.FaultFamily;
import dev.assay.core.fault.ActionKind;
import dev.assay.core.fault.Evidence;
import dev.assay.core.fault.FaultAction;
import dev.assay.core.fault.FaultAction.Link;
import dev.assay.history.fault.FaultFields;
import dev.assay.virtual.net.Address;
import dev.assay.virtual.net.HeldRequest;
import dev.assay.virtual.net.Network;
import dev.assay.virtual.net.Wire;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * {@code late-request}: holds the next request of a client to one of some nodes, and delivers it at
 * the heal. It counts only if the node then receives it.
 */
final class LateRequests implements FaultFamily {
  static final Set<ActionKind> KINDS = Set.of(ActionKind.LATE_REQUEST);

  private static final long PATIENCE_MILLIS = 2_000;
  private static final Duration READ_LIMIT = Duration.ofSeconds(1);

  private final Network network;
  private final Predicate<Address> ofStatus;
  private final Map<Integer, Held> held = new TreeMap<>();

  private record Held(HeldRequest request, long sinceNanos) {}

  /** {@code ofStatus} recognises the addresses that hooks and status queries use. */
  LateRequests(Network network, Predicate<Address> ofStatus) {
    this.network = network;
    this.ofStatus = ofStatus;
  }

  @Override
  public Set<ActionKind> kinds() {
    return KINDS;
  }

  @Override
  public Evidence inject(FaultAction action) throws IOException, InterruptedException {
    List<Wire> wires = new ArrayList<>();
    for (String node : action.nodes()) {
      wires.add(network.wire(new Link(FaultAction.CLIENTS, node)));
      // A client that was redirected dials the node's own address.
      wires.add(network.wire(new Link(Layout.HELPERS, node)));
    }
    HeldRequest request = new HeldRequest(wires, ofStatus.negate());
    long millis = action.figure(FaultAction.WAIT_MILLIS, PATIENCE_MILLIS);
    if (!Deadline.in(Duration.ofMillis(millis)).poll(request::hasCaught)) {
      request.release();
      return Evidence.inapplicableNow(
          "no client sent data over TCP to %s within %d ms"
              .formatted(String.join(" or ", action.nodes()), millis));
    }
    held.put(action.id(), new Held(request, MonotonicClock.nanos()));
    return new Evidence(
        !request.hasArrived(),
        "%d bytes that a client has sent to %s are held".formatted(request.bytes(), request.host()),
        Map.of());
  }

  @Override
  public Evidence heal(FaultAction action) throws IOException, InterruptedException {
    Held ended = held.remove(action.id());
    if (ended == null) {
      return new Evidence(true, "no request was held", Map.of());
    }
    HeldRequest request = ended.request;
    String when =
        "after %s, when the client %s"
            .formatted(
                EvidenceText.millis(MonotonicClock.nanos() - ended.sinceNanos),
                request.isOpenAtSender()
                    ? "still had its connection open"
                    : "had closed its connection");
    request.release();
    var _ = Deadline.in(READ_LIMIT).poll(() -> request.wasRead() || !request.isOpenAtReceiver());
    if (!request.hasArrived()) {
      return new Evidence(
          true,
          "the request was released %s, but did not reach %s%s"
              .formatted(
                  when, request.host(), request.isOpenAtReceiver() ? "" : ", which had closed it"),
          Map.of(FaultFields.IN_VAIN, true));
    }
    String fate = request.wasRead() ? "has read the request" : "has the request in its socket";
    return new Evidence(true, "%s %s %s".formatted(request.host(), fate, when), Map.of());
  }
}
