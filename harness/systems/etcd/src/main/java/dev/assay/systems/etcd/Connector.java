package dev.assay.systems.etcd;

import dev.assay.core.machine.Machine;
import dev.assay.core.machine.Sockets;
import dev.assay.core.spi.ClientSecurity;
import dev.assay.core.system.SecureSetting;
import dev.assay.core.tls.Tls;
import io.etcd.jetcd.Client;
import io.etcd.jetcd.ClientBuilder;
import io.grpc.netty.GrpcSslContexts;
import io.grpc.netty.NettyChannelBuilder;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.util.Map;
import java.util.function.UnaryOperator;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/** Opens connections to the members of one cluster, on real or virtual time. */
final class Connector {
  final Login login;
  private final ClientSecurity security;
  private final UnaryOperator<String> hosts;
  private final @Nullable SslContext tls;

  /** {@code hosts} gives the name that a node's certificate must have. */
  Connector(ClientSecurity security, UnaryOperator<String> hosts) {
    this.security = security;
    this.hosts = hosts;
    this.login = new Login(security);
    this.tls = security.tls().map(Connector::context).orElse(null);
  }

  /** For the members that Assay configures itself. */
  static Connector of(Map<String, String> settings) {
    return new Connector(SecureSetting.clients(settings), node -> node);
  }

  private static SslContext context(Tls given) {
    SslContextBuilder builder = GrpcSslContexts.forClient().trustManager(given.trust());
    given.identity().ifPresent(builder::keyManager);
    try {
      return builder.build();
    } catch (SSLException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** The address may be that of the proxy. */
  RawConnection raw(String node, String address) {
    return rawAt(hosts.apply(node), address, RawConnection.WINDOW_BYTES);
  }

  RawConnection rawAt(String host, String address, int window) {
    if (Machine.current().isVirtual()) {
      return new RawConnection.OnWire(channel(host, address, window));
    }
    Attachment.quietTransport();
    InetSocketAddress member = Sockets.address(address);
    NettyChannelBuilder builder =
        NettyChannelBuilder.forAddress(member.getHostString(), member.getPort()).intercept(login);
    return new NettyConnection(
        tls == null
            ? builder.usePlaintext()
            : builder.overrideAuthority(bracketed(host)).sslContext(tls));
  }

  MemberConnection forSession(String node, String address) {
    String host = hosts.apply(node);
    if (Machine.current().isVirtual()) {
      return new WireConnection(channel(host, address, GrpcChannel.WINDOW_BYTES));
    }
    ClientBuilder client =
        Client.builder().endpoints((tls == null ? "http://" : "https://") + address);
    client.interceptor(login);
    return new LibraryConnection(
        tls == null ? client : client.authority(bracketed(host)).sslContext(tls), tls != null);
  }

  private GrpcChannel channel(String host, String address, int window) {
    return new GrpcChannel(address, plain -> security.secured(plain, host, "h2"), login, window);
  }

  static String bracketed(String host) {
    return host.contains(":") ? "[" + host + "]" : host;
  }
}
