package dev.assay.core.system;

import dev.assay.core.run.Arguments;
import dev.assay.core.run.RunFiles;
import dev.assay.core.run.Secrets;
import dev.assay.core.spi.ClientSecurity;
import dev.assay.core.spi.SystemUnderTest.NodePlan;
import dev.assay.core.tls.Identity;
import dev.assay.core.tls.TestAuthority;
import dev.assay.core.tls.Tls;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** The setting that starts a built-in server with mutual TLS and a login. */
public final class SecureSetting {
  public static final String KEY = "secure";
  public static final String USER = "root";

  /** As public as the keys of the {@link TestAuthority}. */
  public static final String PASSWORD = "assay-test-login";

  private SecureSetting() {}

  /** Throws {@link IllegalArgumentException} for a value other than true and false. */
  public static boolean isOn(Map<String, String> settings) {
    String value = settings.getOrDefault(KEY, "false");
    Arguments.refuse(
        !value.matches("true|false"),
        "--set %s must be true or false, not %s".formatted(KEY, value));
    return value.equals("true");
  }

  /** What the clients need for nodes with these settings. */
  public static ClientSecurity clients(Map<String, String> settings) {
    if (!isOn(settings)) {
      return ClientSecurity.NONE;
    }
    Secrets.remember(KEY, List.of(PASSWORD));
    var authority = List.of(TestAuthority.own().getCertificateChain(""));
    Tls tls = Tls.of(authority, TestAuthority.issued(USER, List.of()));
    return new ClientSecurity(USER, PASSWORD, tls.forAnyHost().resuming());
  }

  /** The PEM file with the certificate that the nodes trust. */
  public static Path authority(NodePlan plan) {
    return write(plan, "ca.pem", TestAuthority.own().certificates());
  }

  /** The PEM file with a node's key and certificate, which names the addresses of all nodes. */
  public static Path identity(NodePlan plan) {
    Set<String> hosts = new TreeSet<>(List.of("127.0.0.1", "localhost"));
    hosts.addAll(plan.hosts().values());
    Identity own = TestAuthority.issued(plan.name(), hosts);
    return write(plan, "node.pem", own.key() + own.certificates());
  }

  /** Writes a file into the node's folder of credentials, which no result keeps. */
  public static Path write(NodePlan plan, String name, String text) {
    try {
      Path folder = Files.createDirectories(plan.folder().resolve(RunFiles.CREDENTIALS));
      return Files.writeString(folder.resolve(name), text);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
