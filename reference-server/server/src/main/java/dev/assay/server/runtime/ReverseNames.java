package dev.assay.server.runtime;

import java.net.InetAddress;
import java.net.Socket;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.X509ExtendedTrustManager;

/**
 * Also accepts a connecting party whose trusted certificate names its host instead of its address,
 * as ZooKeeper does. The lookup blocks, so handshakes must run outside the event loop.
 */
final class ReverseNames extends X509ExtendedTrustManager {
  private static final int DNS_NAME = 2;
  private static final Pattern COMMON_NAME = Pattern.compile("(?:^|,)CN=([^,+]+)");

  private final X509ExtendedTrustManager trust;

  ReverseNames(X509ExtendedTrustManager trust) {
    this.trust = trust;
  }

  @Override
  public void checkClientTrusted(X509Certificate[] chain, String type, SSLEngine engine)
      throws CertificateException {
    try {
      trust.checkClientTrusted(chain, type, engine);
    } catch (CertificateException refused) {
      trust.checkClientTrusted(chain, type);
      String host = InetAddress.ofLiteral(engine.getPeerHost()).getHostName();
      if (names(chain[0]).stream().noneMatch(name -> matches(name, host))) {
        throw refused;
      }
    }
  }

  /** The common name counts only in a certificate without alternative names. */
  private static List<String> names(X509Certificate certificate) throws CertificateException {
    var alternatives =
        Objects.requireNonNullElse(certificate.getSubjectAlternativeNames(), List.<List<?>>of());
    if (alternatives.isEmpty()) {
      Matcher common = COMMON_NAME.matcher(certificate.getSubjectX500Principal().getName());
      return common.find() ? List.of(common.group(1)) : List.of();
    }
    return alternatives.stream()
        .filter(name -> name.getFirst().equals(DNS_NAME))
        .map(name -> String.valueOf(name.get(1)))
        .toList();
  }

  /** A wildcard stands for the first label. */
  static boolean matches(String name, String host) {
    String own = name.toLowerCase(Locale.ROOT);
    String actual = host.toLowerCase(Locale.ROOT);
    return own.equals(actual) || own.equals(actual.replaceFirst("^[^.]+\\.(?=.*[a-z])", "*."));
  }

  @Override
  public void checkClientTrusted(X509Certificate[] chain, String type, Socket socket)
      throws CertificateException {
    trust.checkClientTrusted(chain, type, socket);
  }

  @Override
  public void checkClientTrusted(X509Certificate[] chain, String type) throws CertificateException {
    trust.checkClientTrusted(chain, type);
  }

  @Override
  public void checkServerTrusted(X509Certificate[] chain, String type, SSLEngine engine)
      throws CertificateException {
    trust.checkServerTrusted(chain, type, engine);
  }

  @Override
  public void checkServerTrusted(X509Certificate[] chain, String type, Socket socket)
      throws CertificateException {
    trust.checkServerTrusted(chain, type, socket);
  }

  @Override
  public void checkServerTrusted(X509Certificate[] chain, String type) throws CertificateException {
    trust.checkServerTrusted(chain, type);
  }

  @Override
  public X509Certificate[] getAcceptedIssuers() {
    return trust.getAcceptedIssuers();
  }
}
