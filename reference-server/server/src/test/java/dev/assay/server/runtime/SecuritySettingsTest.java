package dev.assay.server.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A security setting is honoured, or the server does not start. */
class SecuritySettingsTest {
  private static final String AUTH = "org.apache.zookeeper.server.auth.";

  @ParameterizedTest
  @CsvSource(
      delimiterString = " -> ",
      value = {
        "enforce.auth.enabled=true -> schemes is empty",
        "enforce.auth.enabled=true enforce.auth.schemes=, -> schemes is empty",
        "enforce.auth.enabled=true enforce.auth.schemes=digets -> one or more of [digest]",
        "enforce.auth.enabled=true enforce.auth.schemes=digest,ip -> one or more of [digest]",
        "enforce.auth.enabled=true enforce.auth.schemes=x509 -> one or more of [digest]",
        "enforce.auth.enabled=true enforce.auth.schemes=sasl -> one or more of [digest]",
        "enforce.auth.enabled=yes enforce.auth.schemes=digest -> must be true or false",
        "enforce.auth.enabled= enforce.auth.schemes=digest -> must be true or false",
        "enforce.auth.enable=true -> unknown security setting",
        "zookeeper.enforce.auth.enabled=true -> unknown security setting",
        "enforceQuota=ture -> must be true or false",
        "DigestAuthenticationProvider.enabled=no -> must be true or false",
        "sessionRequireClientSASLAuth=true -> SASL is not supported",
        "sessionRequireClientSASLAuth=ture -> must be true or false",
        "sessionRequireClientSaslAuth=true -> unknown security setting",
        "requireClientAuthScheme=sasl -> not supported",
        "quorum.auth.serverRequireSasl=true -> not supported",
        "quorum.auth.learnerRequireSasl=true -> not supported",
        "quorum.auth.serverRequiresSasl=true -> unknown security setting",
        "authProvider.1=com.example.X509AuthenticationProvider -> custom authentication",
        "authProvider.ip=com.example.Strict -> custom authentication",
        "authProvider.1=com.example.Ldap enforce.auth.enabled=true -> custom authentication",
        "ssl.authProvider=custom -> not supported"
      })
  void authenticationThatCannotBeHonouredStopsTheStart(String settings, String why) {
    assertRefused(settings, why);
  }

  @ParameterizedTest
  @CsvSource(
      delimiterString = " -> ",
      value = {
        "ssl.context.supplier.class=com.example.Strict -> not supported",
        "ssl.crl=true -> revoked",
        "ssl.ocsp=true -> revoked",
        "ssl.quorum.crl=true -> revoked",
        "ssl.quorum.ocsp=ture -> must be true or false",
        "ssl.cipherSuites=TLS_AES_256_GCM_SHA384 -> unknown security setting",
        "sslQuorum=ture -> must be true or false",
        "sslquorum=true -> unknown security setting",
        "sslQuorum=true -> ssl.quorum.keyStore.location",
        "portUnification=true -> ssl.quorum.keyStore.location",
        "client.portUnification=true -> ssl.keyStore.location",
        "client.portUnification=1 -> must be true or false",
        "secureClientport=2281 -> unknown security setting",
        "secureClientPortAddress=127.0.0.1 -> set secureClientPort",
        "secureClientPort=0 ssl.clientAuth=needed -> need, want or none",
        "admin.serverPort=0 admin.forceHttps=true -> plain HTTP",
        "admin.serverPort=0 admin.needClientAuth=true -> plain HTTP",
        "metricsProvider.ssl.keyStore.location=/k -> plain HTTP"
      })
  void tlsThatCannotBeHonouredStopsTheStart(String settings, String why) {
    assertRefused(settings, why);
  }

  private static void assertRefused(String settings, String why) {
    assertThatThrownBy(() -> parse(settings))
        .isInstanceOfSatisfying(
            StartFailure.class,
            failure -> assertThat(failure.exitCode()).isEqualTo(StartFailure.USAGE))
        .hasMessageContaining(why)
        .hasMessageNotContaining("\n");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "ssl.crl=false",
        "ssl.crl=true ssl.crl=false",
        "ssl.authProvider=x509",
        "sslQuorumReloadCertFiles=true",
        "quorum.auth.enableSasl=true quorum.auth.serverRequireSasl=false",
        "admin.enableServer=false admin.forceHttps=true",
        "authProvider.sasl=" + AUTH + "SASLAuthenticationProvider",
        "authProvider.1=com.example.Ldap",
        "enforce.auth.schemes=digest",
        "ssl.keyStore.location=/k",
        "ssl.quorum.keyStore.location=/k"
      })
  void aSettingThatRequiresNoSecurityIsOnlyAWarning(String settings) {
    assertThat(parse(settings).warnings()).isNotEmpty();
  }

  @Test
  void zooKeepersOwnProvidersAreAccepted() {
    String settings =
        "enforce.auth.enabled=TRUE enforce.auth.schemes=digest,key authProvider.1="
            + AUTH
            + "KeyAuthenticationProvider";
    assertThat(parse(settings).warnings()).isEmpty();
  }

  @Test
  void aFlagWithoutItsPrefixIsNotIgnored() {
    Properties flags = new Properties();
    flags.setProperty("enforce.auth.enabled", "true");

    assertThatThrownBy(() -> Options.parse(List.of("--data", "/d"), flags))
        .isInstanceOf(StartFailure.class)
        .hasMessageContaining("use -Dzookeeper.enforce.auth.enabled");
  }

  private static ServerConfig parse(String settings) {
    List<String> options = new ArrayList<>(List.of("--data", "/d"));
    for (String setting : settings.split(" ", -1)) {
      options.addAll(List.of("--set", setting));
    }
    return Options.parse(options);
  }
}
