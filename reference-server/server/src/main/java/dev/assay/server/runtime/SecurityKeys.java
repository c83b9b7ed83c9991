package dev.assay.server.runtime;

import java.util.Optional;

/** Refuses security settings that cannot be honoured, because ignoring one would fail open. */
final class SecurityKeys {
  private static final String PROVIDERS = "org.apache.zookeeper.server.auth.";
  private static final String SCHEMES = "(X509|Ensemble|Key|Digest|IP)";
  static final String X509 = PROVIDERS + "X509AuthenticationProvider";

  /** An unknown key of these families is probably a misspelt restriction. */
  static final String FAMILIES =
      "(?i)(zookeeper\\.)?(ssl|secureClient|enforce|(session)?require|quorum\\.auth).*";

  /** Switches that demand a missing feature when they are true. */
  private static final String SWITCHES =
      "ssl\\.(quorum\\.)?(crl|ocsp)|quorum\\..*RequireSasl|admin\\.(forceHttps|needClientAuth)";

  /** Keys that demand a missing feature with any value. */
  private static final String VALUES =
      "ssl\\.(quorum\\.)?context\\..*|requireClientAuthScheme|metricsProvider\\.ssl\\..*";

  private SecurityKeys() {}

  /** Throws {@link StartFailure} if it is unsafe to ignore this key, which has no effect here. */
  static void checkUnsupported(Setting setting) {
    String key = setting.key();
    Optional<String> instead = KeysWithoutEffect.consequence(key);
    if (instead.isEmpty() && key.matches(FAMILIES)) {
      throw setting.wrong("unknown security setting; correct its name or remove it");
    }
    if ((key.matches(SWITCHES) && setting.flag())
        || (key.matches(VALUES) && !setting.value().isEmpty())
        || (key.endsWith(".authProvider") && !setting.value().matches("(x509)?"))) {
      throw setting.wrong("not supported (%s); remove it".formatted(instead.orElse("unknown")));
    }
  }

  /**
   * Returns a warning for a class that is not built in: its scheme grants nothing. Throws {@link
   * StartFailure} if it may replace a built-in scheme, which would then admit more than intended.
   */
  static Optional<String> checkProvider(Setting setting, boolean enforced) {
    String name = setting.value();
    if (name.isEmpty() || name.matches(PROVIDERS + SCHEMES + "AuthenticationProvider")) {
      return Optional.empty();
    }
    String line = setting.key() + "=" + name;
    boolean sasl = name.equals(PROVIDERS + "SASLAuthenticationProvider");
    if (!sasl && (enforced || line.matches("(?i).*(x509|digest|\\." + SCHEMES + "(=|Auth)).*"))) {
      throw setting.wrong("custom authentication providers are not supported; remove this key");
    }
    return Optional.of(setting.origin() + ": " + line + " has no effect: unsupported provider");
  }
}
