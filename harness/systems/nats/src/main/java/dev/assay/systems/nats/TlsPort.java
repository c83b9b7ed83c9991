package dev.assay.systems.nats;

import dev.assay.core.tls.Tls;
import io.nats.client.Options;
import io.nats.client.impl.SocketDataPort;
import java.io.IOException;
import java.util.Objects;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/**
 * A jnats transport that verifies the server's certificate for the endpoint's host, while the
 * socket is connected to the proxy. Public because jnats instantiates it by name.
 */
public final class TlsPort extends SocketDataPort {
  private @Nullable Target target;

  /** Carries the host through jnats's options; it makes no sockets itself. */
  private static final class Target extends SSLContext {
    private final Tls tls;
    private final String host;

    Target(Tls tls, String host) {
      super(null, null, "TLS");
      this.tls = tls;
      this.host = host;
    }
  }

  /** For jnats. */
  public TlsPort() {}

  static void use(Options.Builder options, Tls tls, String host) {
    options.sslContext(new Target(tls, host)).dataPortType(TlsPort.class.getName());
  }

  @Override
  public void afterConstruct(Options options) {
    target = (Target) options.getSslContext();
  }

  @Override
  public void upgradeToSecure() throws IOException {
    Target to = Objects.requireNonNull(target);
    int before = socket.getSoTimeout();
    socket.setSoTimeout((int) NatsClient.LIMIT.toMillis());
    socket = to.tls.handshake(socket, to.host);
    socket.setSoTimeout(before);
    in = socket.getInputStream();
    out = socket.getOutputStream();
    isSecure = true;
  }
}
