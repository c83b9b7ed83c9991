package dev.assay.core.spi;

import dev.assay.checker.KnownNames;
import dev.assay.core.run.Arguments;
import dev.assay.core.run.Secrets;
import dev.assay.core.tls.Tls;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * TLS and credentials for the built-in clients, read from the files that {@code --connect} or a
 * description names. Not a record, so that {@code toString} does not show the password.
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
  private static final String OPTION = "--connect";

  /** The keys of the options, and those among them that name files. */
  public static final List<String> KEYS = List.of(TLS, CA, CERT, KEY, USER, PASSWORD);

  public static final List<String> FILES = List.of(CA, CERT, KEY, PASSWORD);

  private final String user;
  private final String password;
  private final @Nullable Tls tls;

  public ClientSecurity(String user, String password, @Nullable Tls tls) {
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
    return checked(OPTION, options);
  }

  private static Map<String, String> checked(String source, Map<String, String> options) {
    BiConsumer<Boolean, String> refuse =
        (wrong, why) -> Arguments.refuse(wrong, source + " " + why);
    Map<String, String> checked = new TreeMap<>();
    options.forEach((key, value) -> {
      refuse.accept(
          key.equals("password") || key.equals("token"),
          key + " would store the secret in the run's files: give password-file=FILE instead");
      Arguments.refuse(
          !KEYS.contains(key),
          KnownNames.unknown("key of " + source, key, KEYS)
              + (source.equals(OPTION)
                  ? " (give the options of a SQL or Kafka client with --set)"
                  : ""));
      refuse.accept(value.isBlank(), key + " is empty");
      refuse.accept(
          key.equals(TLS) && !value.equals("true"), "tls accepts only true: omit it for no TLS");
      checked.put(key, FILES.contains(key) ? Path.of(value).toAbsolutePath().toString() : value);
    });
    refuse.accept(options.containsKey(CERT) != options.containsKey(KEY), "needs both cert and key");
    refuse.accept(
        options.containsKey(USER) && !options.containsKey(PASSWORD), "user needs " + PASSWORD);
    return checked;
  }

  /** Reads the files; throws {@code IllegalArgumentException} if one is missing or malformed. */
  public static ClientSecurity read(Map<String, String> given) {
    return read(OPTION, given);
  }

  /** The same for options whose messages name another {@code source}. */
  public static ClientSecurity read(String source, Map<String, String> given) {
    Map<String, String> options = checked(source, given);
    String file = options.get(PASSWORD);
    String password = file == null ? "" : Secrets.read(source + " " + PASSWORD, file);
    boolean tls = Stream.of(TLS, CA, CERT).anyMatch(options::containsKey);
    return new ClientSecurity(
        options.getOrDefault(USER, ""), password, tls ? tls(new PemFiles(source), options) : null);
  }

  private static Tls tls(PemFiles files, Map<String, String> options) {
    String authorities = options.get(CA);
    String chain = options.get(CERT);
    return Tls.of(
        authorities == null ? List.of() : files.certificates(CA, authorities),
        chain == null ? null : files.identity(chain, options.getOrDefault(KEY, "")));
  }

  /** For nodes that Assay starts, whose addresses no certificate of the user's can name. */
  public ClientSecurity forAnyHost() {
    return tls == null ? this : new ClientSecurity(user, password, tls.forAnyHost());
  }

  /** The socket itself, or TLS on top of it; see {@link Tls#handshake}. */
  public Socket secured(Socket plain, String host, String... protocols) throws IOException {
    return tls == null ? plain : tls.handshake(plain, host, protocols);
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
