package dev.assay.systems.etcd;

import dev.assay.checker.invariant.ClaimedInvariants;
import dev.assay.core.machine.Machine;
import dev.assay.core.run.ErrorText;
import dev.assay.core.spi.Cluster.NodeStatus;
import dev.assay.core.spi.RunningCluster;
import io.etcd.jetcd.api.StatusRequest;
import io.etcd.jetcd.api.StatusResponse;
import io.etcd.jetcd.api.TxnRequest;
import io.etcd.jetcd.api.TxnResponse;
import io.grpc.Status;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeoutException;

/**
 * Asks the members of one cluster for their status. These queries pass all faults, so they also
 * keep the clients logged in, and find out whether the server has what the clients need.
 */
final class MemberStatus {
  private static final Duration LIMIT = Duration.ofSeconds(1);
  private static final Duration FIRST_LIMIT = Duration.ofSeconds(10);

  /** On real time, a connection is closed at this age, so that none outlives its run by much. */
  private static final Duration LIFE = Duration.ofSeconds(10);

  /**
   * The term in a status is that of the last applied entry. A new leader reports its predecessor's
   * term until it has applied an entry of its own, and a restarted member counts up from its
   * snapshot, so nothing holds for leaders or across restarts.
   */
  static final ClaimedInvariants INVARIANTS =
      new ClaimedInvariants(
          "", "", List.of("term", "commit", "applied"), List.of(), Map.of(), "applied", true);

  private final Connector connector;
  private final Map<String, RawConnection> connections = new ConcurrentHashMap<>();
  private volatile boolean usable;

  /** A {@code foreign} server is one that may only speak etcd's protocol. */
  MemberStatus(Connector connector, boolean foreign) {
    this.connector = connector;
    this.usable = !foreign;
  }

  NodeStatus ask(String host, int port) {
    try {
      return ask(host, port, LIMIT);
    } catch (IOException e) {
      return new NodeStatus(false, "", -1, ErrorText.message(e));
    }
  }

  /** Throws unless each member of an external cluster lets the clients do their work. */
  void require(RunningCluster cluster) throws IOException {
    for (Map.Entry<String, InetSocketAddress> node : cluster.nodes().entrySet()) {
      NodeStatus status;
      try {
        usable = false;
        status = ask(cluster.host(node.getKey()), node.getValue().getPort(), FIRST_LIMIT);
      } catch (IOException e) {
        throw cluster.refused(node.getKey(), e);
      }
      if (status.isUnusable()) {
        throw new IOException(status.detail());
      }
    }
  }

  private NodeStatus ask(String host, int port, Duration limit) throws IOException {
    String address = Connector.bracketed(host) + ":" + port;
    RawConnection member = connection(host, address);
    try {
      CompletableFuture<?> login = connector.login.renew(member);
      if (!usable) {
        var _ = RawConnection.await(login, limit);
      }
      Optional<String> lack = usable ? Optional.empty() : lack(member, limit);
      usable = lack.isEmpty();
      var request = StatusRequest.getDefaultInstance();
      return lack.isPresent()
          ? NodeStatus.unusable(lack.get())
          : of(member.ask("Maintenance/Status", request, StatusResponse.parser(), limit));
    } catch (IOException e) {
      if (!Machine.current().isVirtual() && !(e.getCause() instanceof TimeoutException)) {
        // gRPC would wait ever longer before it reconnects. A slow handshake may still end.
        drop(address, member);
      }
      if (Status.fromThrowable(e).getCode() == Status.Code.UNIMPLEMENTED) {
        return new NodeStatus(true, "serving", -1, "it has no status request");
      }
      throw e;
    }
  }

  private RawConnection connection(String host, String address) {
    RawConnection known = connections.get(address);
    if (known != null && known.isUsable()) {
      return known;
    }
    RawConnection opened = connector.rawAt(host, address, GrpcChannel.WINDOW_BYTES);
    connections.put(address, opened);
    Machine machine = Machine.current();
    if (!machine.isVirtual()) {
      machine.after(LIFE, () -> connections.remove(address, opened));
      machine.after(LIFE.plus(FIRST_LIMIT), opened::close);
    }
    return opened;
  }

  private void drop(String address, RawConnection member) {
    connections.remove(address, member);
    member.close();
  }

  /**
   * Every workload needs transactions of any shape. This one only reads the member's own data, and
   * so needs no quorum.
   */
  private static Optional<String> lack(RawConnection member, Duration limit) throws IOException {
    TxnRequest.Builder probe = TxnRequest.newBuilder();
    probe.addSuccessBuilder().setRequestRange(RevisionMessages.LOCAL_READ);
    probe.addSuccessBuilder().setRequestRange(RevisionMessages.LOCAL_READ);
    try {
      var _ = member.ask("KV/Txn", probe.build(), TxnResponse.parser(), limit);
      return Optional.empty();
    } catch (IOException e) {
      Status status = Status.fromThrowable(e);
      if (status.getCode() == Status.Code.PERMISSION_DENIED) {
        throw new IOException(Accounts.DENIED);
      }
      if (status.getCode() == Status.Code.UNIMPLEMENTED
          || String.valueOf(status.getDescription()).matches("(?s).*(un|not )supported.*")) {
        return Optional.of(
            "the server lacks Txn with any operations, which every workload of etcd's client"
                + " needs: write a client program (docs/reference/clients.md)");
      }
      throw e;
    }
  }

  /** The term is the epoch. A deposed leader may still report that it leads. */
  static NodeStatus of(StatusResponse status) {
    long member = status.getHeader().getMemberId();
    if (member == 0) {
      return new NodeStatus(true, "serving", -1, status.getVersion());
    }
    String mode =
        status.getLeader() == 0
            ? "looking"
            : status.getLeader() == member
                ? "leader"
                : status.getIsLearner() ? "observer" : "follower";
    Map<String, String> state = new LinkedHashMap<>();
    state.put("term", Long.toString(status.getRaftTerm()));
    state.put("commit", Long.toString(status.getRaftIndex()));
    state.put("applied", Long.toString(status.getRaftAppliedIndex()));
    return new NodeStatus(true, mode, status.getRaftTerm(), "etcd " + status.getVersion(), state);
  }
}
