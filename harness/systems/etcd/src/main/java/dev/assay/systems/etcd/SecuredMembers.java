package dev.assay.systems.etcd;

import com.google.protobuf.ByteString;
import dev.assay.core.run.ErrorText;
import dev.assay.core.spi.ClientSecurity;
import dev.assay.core.spi.Cluster.NodeStatus;
import dev.assay.core.spi.RunningCluster;
import dev.assay.core.system.Clients.TreeWorkload;
import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.Client;
import io.etcd.jetcd.ClientBuilder;
import io.etcd.jetcd.api.AuthGrpc;
import io.etcd.jetcd.api.AuthenticateRequest;
import io.etcd.jetcd.api.KVGrpc;
import io.etcd.jetcd.api.MaintenanceGrpc;
import io.etcd.jetcd.api.StatusRequest;
import io.etcd.jetcd.api.StatusResponse;
import io.etcd.jetcd.api.TxnRequest;
import io.grpc.Channel;
import io.grpc.ClientInterceptors;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.netty.GrpcSslContexts;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.stub.MetadataUtils;
import io.netty.handler.ssl.SslContext;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The members of a running cluster with TLS or credentials. Status is queried over gRPC, because
 * etcd's JSON gateway refuses client certificates once authentication is enabled.
 */
final class SecuredMembers {
  private static final Duration LOGIN = Duration.ofSeconds(10);
  private static final Duration STATUS = Duration.ofMillis(1_500);
  private static final Metadata.Key<String> TOKEN =
      Metadata.Key.of("token", Metadata.ASCII_STRING_MARSHALLER);

  /** How etcd refuses a missing or expired token. */
  private static final Set<Status.Code> NOT_LOGGED_IN =
      Set.of(Status.Code.UNAUTHENTICATED, Status.Code.INVALID_ARGUMENT);

  private final RunningCluster cluster;
  private final ClientSecurity security;
  private final @Nullable SslContext tls;

  /** Reused, because each login costs the cluster a password hash and a log entry. */
  private volatile String token = "";

  SecuredMembers(RunningCluster cluster) throws IOException {
    Attachment.quietTransport();
    this.cluster = cluster;
    this.security = cluster.security();
    ClientSecurity.Tls given = security.tls().orElse(null);
    this.tls =
        given == null
            ? null
            : GrpcSslContexts.forClient()
                .trustManager(given.trust())
                .keyManager(given.keys())
                .build();
  }

  /** Logs in to every member, and checks the permission to read and write the runs' keys. */
  void check() throws IOException {
    if (security.user().isEmpty() && !security.password().isEmpty()) {
      throw new IllegalArgumentException("a password for etcd also needs --connect user=NAME");
    }
    for (Map.Entry<String, InetSocketAddress> node : cluster.nodes().entrySet()) {
      ManagedChannel channel = channel(cluster.host(node.getKey()), node.getValue().getPort());
      try {
        logIn(channel, LOGIN);
        var _ =
            KVGrpc.newBlockingStub(withToken(channel)).withDeadlineAfter(LOGIN).txn(accessProbe());
      } catch (StatusRuntimeException e) {
        if (e.getStatus().getCode() == Status.Code.PERMISSION_DENIED) {
          throw new IOException(
              "etcd denies access: the user's role needs readwrite permission for the prefix "
                  + TreeWorkload.TOP,
              e);
        }
        throw cluster.refused(node.getKey(), e);
      } finally {
        channel.shutdownNow();
      }
    }
  }

  /**
   * A transaction without effect: it has no condition, so its failure branch never runs. etcd still
   * checks the permissions that the branch needs.
   */
  private static TxnRequest accessProbe() {
    ByteString first = ByteString.copyFromUtf8(TreeWorkload.TOP + "/");
    ByteString end = ByteString.copyFromUtf8(TreeWorkload.TOP + (char) ('/' + 1));
    TxnRequest.Builder probe = TxnRequest.newBuilder();
    probe.addFailureBuilder().getRequestRangeBuilder().setKey(first).setRangeEnd(end);
    probe.addFailureBuilder().getRequestPutBuilder().setKey(first);
    probe
        .addFailureBuilder()
        .getRequestPutBuilder()
        .setKey(ByteString.copyFromUtf8(TreeWorkload.TOP));
    return probe.build();
  }

  /** A client that connects to the address, and verifies the certificate for the node's host. */
  ClientBuilder client(String node, String address) {
    ClientBuilder client =
        Client.builder().endpoints((tls == null ? "http://" : "https://") + address);
    if (!security.user().isEmpty()) {
      client.user(bytes(security.user())).password(bytes(security.password()));
    }
    return tls == null ? client : client.authority(bracketed(cluster.host(node))).sslContext(tls);
  }

  /** Verifies the certificate for the node's host, whatever the builder's address is. */
  NettyChannelBuilder secure(NettyChannelBuilder channel, String node) {
    return tls == null
        ? channel.usePlaintext()
        : channel.overrideAuthority(bracketed(cluster.host(node))).sslContext(tls);
  }

  /**
   * Logs in on a new connection, since the token may have expired. A failure shows in the calls.
   */
  Channel loggedIn(Channel channel) {
    try {
      logIn(channel, STATUS);
    } catch (StatusRuntimeException _) {
      // The member may be down.
    }
    return withToken(channel);
  }

  NodeStatus status(String host, int port) {
    ManagedChannel channel = channel(host, port);
    try {
      try {
        return status(channel);
      } catch (StatusRuntimeException e) {
        if (!NOT_LOGGED_IN.contains(e.getStatus().getCode())) {
          throw e;
        }
        logIn(channel, STATUS);
        return status(channel);
      }
    } catch (StatusRuntimeException e) {
      return new NodeStatus(false, "", -1, ErrorText.message(e));
    } finally {
      channel.shutdownNow();
    }
  }

  private NodeStatus status(Channel channel) {
    StatusResponse status =
        MaintenanceGrpc.newBlockingStub(withToken(channel))
            .withDeadlineAfter(STATUS)
            .status(StatusRequest.getDefaultInstance());
    long leader = status.getLeader();
    String mode =
        leader == 0
            ? "looking"
            : leader == status.getHeader().getMemberId()
                ? "leader"
                : status.getIsLearner() ? "observer" : "follower";
    return new NodeStatus(true, mode, status.getRaftTerm(), status.getVersion());
  }

  private void logIn(Channel channel, Duration limit) {
    if (!security.user().isEmpty()) {
      AuthenticateRequest request =
          AuthenticateRequest.newBuilder()
              .setName(security.user())
              .setPassword(security.password())
              .build();
      token =
          AuthGrpc.newBlockingStub(channel)
              .withDeadlineAfter(limit)
              .authenticate(request)
              .getToken();
    }
  }

  private Channel withToken(Channel channel) {
    Metadata headers = new Metadata();
    if (!token.isEmpty()) {
      headers.put(TOKEN, token);
    }
    return ClientInterceptors.intercept(
        channel, MetadataUtils.newAttachHeadersInterceptor(headers));
  }

  private ManagedChannel channel(String host, int port) {
    NettyChannelBuilder channel =
        NettyChannelBuilder.forAddress(host, port).proxyDetector(_ -> null);
    return (tls == null ? channel.usePlaintext() : channel.sslContext(tls)).build();
  }

  static String bracketed(String host) {
    return host.contains(":") ? "[" + host + "]" : host;
  }

  private static ByteSequence bytes(String text) {
    return ByteSequence.from(text, StandardCharsets.UTF_8);
  }
}
