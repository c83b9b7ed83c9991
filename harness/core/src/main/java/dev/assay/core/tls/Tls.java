package dev.assay.core.tls;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.assay.core.machine.Machine;
import java.io.IOException;
import java.net.Socket;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.SecureRandom;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509ExtendedTrustManager;
import javax.net.ssl.X509TrustManager;
import org.jspecify.annotations.Nullable;

/** What a client needs for TLS. Thread-safe. */
public final class Tls {
  private final X509TrustManager trust;
  private final @Nullable Identity identity;

  /** Keeps the sessions that are resumed; null if none is. */
  private final @Nullable SSLContext shared;

  private Tls(X509TrustManager trust, @Nullable Identity identity, boolean resumes) {
    this.trust = trust;
    this.identity = identity;
    this.shared = resumes ? context(identity, null) : null;
  }

  /** Without {@code authorities}, it trusts those of the JDK. */
  public static Tls of(List<X509Certificate> authorities, @Nullable Identity identity) {
    try {
      KeyStore store = KeyStore.getInstance("JKS");
      store.load(null, null);
      for (X509Certificate each : authorities) {
        store.setCertificateEntry("ca" + store.size(), each);
      }
      TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
      trust.init(authorities.isEmpty() ? null : store);
      return new Tls((X509TrustManager) trust.getTrustManagers()[0], identity, false);
    } catch (GeneralSecurityException | IOException e) {
      throw new IllegalStateException(e);
    }
  }

  /** Still verifies a server's chain, but accepts any name in its certificate. */
  public Tls forAnyHost() {
    return new Tls(new AnyHost(trust), identity, shared != null);
  }

  /**
   * Resumes sessions on real time, which some proxies refuse. A JVM without its optimising compiler
   * manages only a few whole handshakes per second, and each status query may need one.
   */
  public Tls resuming() {
    return new Tls(trust, identity, true);
  }

  public X509TrustManager trust() {
    return trust;
  }

  public Optional<Identity> identity() {
    return Optional.ofNullable(identity);
  }

  private SSLContext context(@Nullable Identity own, @Nullable SecureRandom random) {
    try {
      SSLContext made = SSLContext.getInstance("TLS");
      made.init(own == null ? null : new KeyManager[] {own}, new TrustManager[] {trust}, random);
      return made;
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException(e);
    }
  }

  /**
   * Performs the handshake on a connected socket, and verifies the certificate for the host. Closes
   * the socket if that fails.
   *
   * @param protocols those to offer with ALPN
   */
  public SSLSocket handshake(Socket plain, String host, String... protocols) throws IOException {
    try {
      SSLSocket socket =
          (SSLSocket) current().getSocketFactory().createSocket(plain, host, plain.getPort(), true);
      SSLParameters parameters = socket.getSSLParameters();
      parameters.setEndpointIdentificationAlgorithm("HTTPS");
      parameters.setApplicationProtocols(protocols);
      socket.setSSLParameters(parameters);
      socket.startHandshake();
      return socket;
    } catch (IOException | GeneralSecurityException e) {
      plain.close();
      throw new IOException("the TLS handshake failed: " + e.getMessage(), e);
    }
  }

  /** On virtual time no session is resumed, because a ticket has a real age. */
  private SSLContext current() throws GeneralSecurityException {
    Machine machine = Machine.current();
    return machine.isVirtual()
        ? context(
            identity == null ? null : identity.signingAlike(),
            Repeatable.random(machine.uniqueName().getBytes(UTF_8)))
        : Objects.requireNonNullElseGet(shared, () -> context(identity, null));
  }

  /** The methods with a socket or an engine are those that would compare the names. */
  private static final class AnyHost extends X509ExtendedTrustManager {
    private final X509TrustManager chains;

    AnyHost(X509TrustManager chains) {
      this.chains = chains;
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type)
        throws CertificateException {
      chains.checkServerTrusted(chain, type);
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type, Socket socket)
        throws CertificateException {
      chains.checkServerTrusted(chain, type);
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type, SSLEngine engine)
        throws CertificateException {
      chains.checkServerTrusted(chain, type);
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type)
        throws CertificateException {
      chains.checkClientTrusted(chain, type);
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type, Socket socket)
        throws CertificateException {
      chains.checkClientTrusted(chain, type);
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type, SSLEngine engine)
        throws CertificateException {
      chains.checkClientTrusted(chain, type);
    }

    @Override
    public X509Certificate[] getAcceptedIssuers() {
      return chains.getAcceptedIssuers();
    }
  }
}
