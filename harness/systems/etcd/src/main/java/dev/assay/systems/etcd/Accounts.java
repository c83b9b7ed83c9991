package dev.assay.systems.etcd;

import com.google.protobuf.ByteString;
import com.google.protobuf.MessageLite;
import dev.assay.core.machine.Machine;
import dev.assay.core.spi.RunningCluster;
import dev.assay.core.spi.SystemUnderTest.NodePlan;
import dev.assay.core.system.Abilities;
import dev.assay.core.system.Clients.TreeWorkload;
import dev.assay.core.system.SecureSetting;
import io.etcd.jetcd.api.AuthEnableRequest;
import io.etcd.jetcd.api.AuthRoleAddRequest;
import io.etcd.jetcd.api.AuthUserAddRequest;
import io.etcd.jetcd.api.AuthUserGrantRoleRequest;
import io.etcd.jetcd.api.TxnRequest;
import io.grpc.Status;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.function.BooleanSupplier;

/** Prepares and checks the account with which the clients log in. */
record Accounts(Connector connector, long initMillis) implements Abilities.Bootstrap {
  static final String DENIED =
      "etcd denies access: the user's role needs readwrite permission for the prefix "
          + TreeWorkload.TOP;

  private static final Duration LIMIT = Duration.ofSeconds(2);
  private static final Duration PAUSE = Duration.ofMillis(100);

  /** Switches authentication on. Until then, the clients' certificate suffices. */
  @Override
  public void initialize(List<NodePlan> nodes, BooleanSupplier allRun)
      throws IOException, InterruptedException {
    Machine machine = Machine.current();
    long deadline = machine.nanos() + Duration.ofMillis(initMillis).toNanos();
    for (int attempt = 0; ; attempt++) {
      try {
        enable(nodes.get(attempt % nodes.size()));
        return;
      } catch (IOException e) {
        if (machine.nanos() > deadline || !allRun.getAsBoolean()) {
          throw new IOException("cannot switch etcd's authentication on: " + e.getMessage(), e);
        }
        machine.sleep(PAUSE);
      }
    }
  }

  /** The account is part of the members' data. */
  @Override
  public void reconnect(List<NodePlan> nodes, BooleanSupplier allRun) {}

  private void enable(NodePlan node) throws IOException {
    String root = SecureSetting.USER;
    RawConnection member = connector.raw(node.name(), "127.0.0.1:" + node.clientPort());
    try {
      var user = AuthUserAddRequest.newBuilder().setName(root).setPassword(SecureSetting.PASSWORD);
      once(member, "Auth/UserAdd", user.build());
      once(member, "Auth/RoleAdd", AuthRoleAddRequest.newBuilder().setName(root).build());
      var grant = AuthUserGrantRoleRequest.newBuilder().setUser(root).setRole(root);
      once(member, "Auth/UserGrantRole", grant.build());
      once(member, "Auth/AuthEnable", AuthEnableRequest.getDefaultInstance());
      var _ = RawConnection.await(connector.login.renew(member), LIMIT);
    } finally {
      member.close();
    }
  }

  private static void once(RawConnection member, String method, MessageLite request)
      throws IOException {
    try {
      var _ = RawConnection.await(member.call(method, request), LIMIT);
    } catch (IOException e) {
      if (!String.valueOf(e.getMessage()).contains("already exists")) {
        throw e;
      }
    }
  }

  /**
   * Throws unless the clients may read and write the runs' keys. The transaction has no condition,
   * so its failure branch never runs, but etcd checks the permissions that it needs.
   */
  static void requireAccess(Connector connector, RunningCluster cluster) throws IOException {
    ByteString first = ByteString.copyFromUtf8(TreeWorkload.TOP + "/");
    ByteString end = ByteString.copyFromUtf8(TreeWorkload.TOP + (char) ('/' + 1));
    TxnRequest.Builder probe = TxnRequest.newBuilder();
    probe.addFailureBuilder().getRequestRangeBuilder().setKey(first).setRangeEnd(end);
    probe.addFailureBuilder().getRequestPutBuilder().setKey(first);
    probe
        .addFailureBuilder()
        .getRequestPutBuilder()
        .setKey(ByteString.copyFromUtf8(TreeWorkload.TOP));
    String node = cluster.nodes().keySet().iterator().next();
    int port = Objects.requireNonNull(cluster.nodes().get(node)).getPort();
    RawConnection member =
        connector.raw(node, Connector.bracketed(cluster.host(node)) + ":" + port);
    try {
      var _ = RawConnection.await(member.call("KV/Txn", probe.build()), LIMIT.multipliedBy(5));
    } catch (IOException e) {
      throw Status.fromThrowable(e).getCode() == Status.Code.PERMISSION_DENIED
          ? new IOException(DENIED, e)
          : cluster.refused(node, e);
    } finally {
      member.close();
    }
  }
}
