package dev.assay.core.spi;

import dev.assay.checker.KnownNames;
import dev.assay.core.run.Arguments;
import dev.assay.core.run.Secrets;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManagerFactory;
import org.jspecify.annotations.Nullable;

/**
 * TLS and credentials for the clients of a running cluster, read from the files that {@code
 * --connect} names. Not a record, so that {@code toString} does not show the password.
 */
public final class ClientSecurity {
  /** Plain connections without credentials. */
  public static final ClientSecurity NONE = new ClientSecurity("", "", null);

  private static final String TLS = "tls";
  private static final String CA = "ca";
  private static final String CERT = "cert";
  private static final String KEY = "key";
  private static final String USER = "user";
  private static final String PASSWORD = "password-file";
  private static final List<String> KEYS = List.of(TLS, CA, CERT, KEY, USER, PASSWORD);

  private final String user;
  private final String password;
  private final @Nullable Tls tls;

  /**
   * TLS material in the forms that client libraries take. Without a client certificate, {@code
   * keys} has no key.
   */
  public record Tls(TrustManagerFactory trust, KeyManagerFactory keys, SSLContext context) {
    /** Performs the handshake on a connected socket, and verifies the certificate for the host. */
    public SSLSocket handshake(Socket plain, String host) throws IOException {
      SSLSocket socket =
          (SSLSocket) context.getSocketFactory().createSocket(plain, host, plain.getPort(), true);
      SSLParameters parameters = socket.getSSLParameters();
      parameters.setEndpointIdentificationAlgorithm("HTTPS");
      socket.setSSLParameters(parameters);
      socket.startHandshake();
      return socket;
    }
  }

  private ClientSecurity(String user, String password, @Nullable Tls tls) {
    this.user = user;
    this.password = password;
    this.tls = tls;
  }

  /**
   * Returns the options with absolute paths. Reads no file.
   *
   * @throws IllegalArgumentException for an unknown key or a missing counterpart; the message never
   *     contains a value
   */
  public static Map<String, String> checked(Map<String, String> options) {
    Map<String, String> checked = new TreeMap<>();
    options.forEach((key, value) -> {
      refuse(
          key.equals("password") || key.equals("token"),
          key + " would store the secret in the run's files: give password-file=FILE instead");
      Arguments.refuse(
          !KEYS.contains(key),
          KnownNames.unknown("key of --connect", key, KEYS)
              + " (give the options of a SQL or Kafka client with --set)");
      refuse(value.isBlank(), key + " is empty");
      refuse(key.equals(TLS) && !value.equals("true"), "tls accepts only true: omit it for no TLS");
      boolean file = !key.equals(TLS) && !key.equals(USER);
      checked.put(key, file ? Path.of(value).toAbsolutePath().toString() : value);
    });
    refuse(options.containsKey(CERT) != options.containsKey(KEY), "needs both cert and key");
    refuse(options.containsKey(USER) && !options.containsKey(PASSWORD), "user needs " + PASSWORD);
    return checked;
  }

  /** Reads the files; throws {@code IllegalArgumentException} if one is missing or malformed. */
  public static ClientSecurity read(Map<String, String> given) {
    Map<String, String> options = checked(given);
    String file = options.get(PASSWORD);
    String password = file == null ? "" : Secrets.read("--connect " + PASSWORD, file);
    boolean tls = List.of(TLS, CA, CERT).stream().anyMatch(options::containsKey);
    return new ClientSecurity(options.getOrDefault(USER, ""), password, tls ? tls(options) : null);
  }

  private static Tls tls(Map<String, String> options) {
    try {
      TrustManagerFactory trust = PemFiles.trust(options.getOrDefault(CA, ""));
      KeyManagerFactory keys =
          PemFiles.keys(options.getOrDefault(CERT, ""), options.getOrDefault(KEY, ""));
      SSLContext context = SSLContext.getInstance("TLS");
      context.init(keys.getKeyManagers(), trust.getTrustManagers(), null);
      return new Tls(trust, keys, context);
    } catch (GeneralSecurityException | IOException e) {
      throw new IllegalArgumentException(
          "--connect: TLS cannot be set up: " + Objects.toString(e.getMessage(), e.toString()), e);
    }
  }

  private static void refuse(boolean wrong, String why) {
    Arguments.refuse(wrong, "--connect " + why);
  }

  /** Whether there is neither TLS nor a credential. */
  public boolean none() {
    return tls == null && password.isEmpty();
  }

  /** The user name; empty if there is none. */
  public String user() {
    return user;
  }

  /** The password or token; empty if there is none. Must not be logged. */
  public String password() {
    return password;
  }

  /** The TLS material; empty for plain connections. */
  public Optional<Tls> tls() {
    return Optional.ofNullable(tls);
  }
}
