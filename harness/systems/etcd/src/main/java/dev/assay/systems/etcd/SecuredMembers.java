package dev.assay.systems.etcd;

import dev.assay.core.spi.ClientSecurity;
import dev.assay.core.spi.Cluster.NodeStatus;
import dev.assay.core.spi.RunningCluster;
import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.Client;
import io.etcd.jetcd.ClientBuilder;
import io.etcd.jetcd.common.exception.EtcdException;
import io.etcd.jetcd.maintenance.StatusResponse;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import javax.net.ssl.SSLException;

/**
 * The members of a running cluster with TLS or credentials. Their status is asked over gRPC,
 * because etcd's JSON gateway refuses client certificates once authentication is enabled.
 */
record SecuredMembers(RunningCluster cluster) {
  private static final AnswerTimeout LOGIN = new AnswerTimeout(10_000);
  private static final AnswerTimeout STATUS = new AnswerTimeout(1_500);

  /** Logs in to every member. */
  void check() throws IOException {
    ClientSecurity security = cluster.security();
    if (security.user().isEmpty() && !security.password().isEmpty()) {
      throw new IllegalArgumentException("etcd needs --connect user=NAME with a password");
    }
    for (Map.Entry<String, InetSocketAddress> node : cluster.nodes().entrySet()) {
      String host = cluster.host(node.getKey());
      try (Client client = client(host, address(host, node.getValue().getPort())).build()) {
        var _ = LOGIN.await(client.getKVClient().get(bytes("/assay")));
      } catch (ExecutionException | TimeoutException | EtcdException | StatusRuntimeException e) {
        throw cluster.refused(node.getKey(), e);
      } catch (InterruptedException _) {
        Thread.currentThread().interrupt();
        throw new InterruptedIOException("interrupted");
      }
    }
  }

  /** A client that connects to the address, and verifies the certificate for the host. */
  ClientBuilder client(String host, String address) {
    ClientSecurity security = cluster.security();
    ClientBuilder client =
        Client.builder().endpoints(url(address)).retryMaxAttempts(0).waitForReady(false);
    if (!security.user().isEmpty()) {
      client.user(bytes(security.user())).password(bytes(security.password()));
    }
    if (security.tls().isEmpty()) {
      return client;
    }
    ClientSecurity.Tls tls = security.tls().get();
    try {
      return client
          .authority(bracketed(host))
          .sslContext(context -> context.trustManager(tls.trust()).keyManager(tls.keys()));
    } catch (SSLException e) {
      throw new IllegalArgumentException("--connect: TLS cannot be set up: " + e.getMessage(), e);
    }
  }

  NodeStatus status(String host, int port) {
    String address = address(host, port);
    try (Client client = client(host, address).build()) {
      StatusResponse status =
          STATUS.await(client.getMaintenanceClient().statusMember(url(address)));
      long leader = status.getLeader();
      String mode =
          leader == 0
              ? "looking"
              : leader == status.getHeader().getMemberId() ? "leader" : "follower";
      return new NodeStatus(true, mode, status.getRaftTerm(), status.getVersion());
    } catch (ExecutionException | TimeoutException | EtcdException | StatusRuntimeException e) {
      return new NodeStatus(false, "", -1, e.toString());
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      return new NodeStatus(false, "", -1, "interrupted");
    }
  }

  private String url(String address) {
    return (cluster.security().tls().isPresent() ? "https://" : "http://") + address;
  }

  private static String address(String host, int port) {
    return bracketed(host) + ":" + port;
  }

  private static String bracketed(String host) {
    return host.contains(":") ? "[" + host + "]" : host;
  }

  private static ByteSequence bytes(String text) {
    return ByteSequence.from(text, StandardCharsets.UTF_8);
  }
}
