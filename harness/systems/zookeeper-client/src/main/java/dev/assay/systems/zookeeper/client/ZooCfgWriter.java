package dev.assay.systems.zookeeper.client;

import dev.assay.core.run.Arguments;
import dev.assay.core.spi.SettingNumber;
import dev.assay.core.spi.SystemUnderTest.NodePlan;
import dev.assay.core.system.SecureSetting;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Writes {@code zoo.cfg}, one key and value per line. */
public final class ZooCfgWriter {
  /** The harness's short default tick would demand too fast a failover of a user's servers. */
  public static final Map<String, String> STOCK_SETTINGS = Map.of("tickTime", "2000");

  private static final String NAME = "zoo.cfg";

  /** Measured: one to two seconds. The rest is margin for a busy machine. */
  private static final long FAILOVER_MILLIS = 5_000;

  /** Failover may take this many leader timeouts. */
  private static final long SILENCES = 5;

  private ZooCfgWriter() {}

  /** The time within which a majority must serve again after losing its leader. */
  public static long failoverMillis(Map<String, String> settings) {
    long silence =
        SettingNumber.highest(settings, "tickTime", 200)
            * SettingNumber.highest(settings, "syncLimit", 5);
    return Math.max(FAILOVER_MILLIS, SILENCES * silence);
  }

  /**
   * Replaces the plain port for clients by one with mutual TLS, which the servers then use among
   * themselves too.
   */
  public static void secure(NodePlan plan, Map<String, String> keys) {
    keys.put("secureClientPortAddress", keys.remove("clientPortAddress"));
    keys.put("secureClientPort", keys.remove("clientPort"));
    keys.put("sslQuorum", "true");
    String identity = SecureSetting.identity(plan).toString();
    String authority = SecureSetting.authority(plan).toString();
    for (String side : List.of("ssl.", "ssl.quorum.")) {
      keys.put(side + "keyStore.location", identity);
      keys.put(side + "trustStore.location", authority);
      keys.put(side + "clientAuth", "need");
    }
    // A client's certificate names no host.
    keys.put("ssl.hostnameVerification", "false");
  }

  /** Without {@link #secure}, only TLS between the servers can be tested. */
  public static boolean isUntestedSecurity(String key, Map<String, String> settings) {
    if (SecureSetting.isOn(settings)) {
      return false;
    }
    if (key.endsWith(".password")) {
      // The store's location is the better key to report.
      return false;
    }
    return key.startsWith("ssl.quorum.")
        ? !Boolean.parseBoolean(settings.get("sslQuorum"))
        : key.matches("ssl\\..*|secureClientPort.*|client\\.(portUnification|secure|certReload)");
  }

  /**
   * Merges the cluster's keys, the defaults and the user's settings. Settings override defaults
   * unless blank; one for a cluster's key throws {@link IllegalArgumentException}.
   */
  public static Map<String, String> merged(
      Map<String, String> decided, Map<String, String> usual, Map<String, String> settings) {
    for (String key : settings.keySet()) {
      Arguments.refuse(
          decided.containsKey(key), "--set " + key + " is not allowed: Assay sets this key");
    }
    Map<String, String> keys = new LinkedHashMap<>(decided);
    keys.putAll(new TreeMap<>(usual));
    settings.forEach((key, value) -> {
      if (!value.isBlank() && !key.equals(ServerJvm.HEAP) && !key.equals(SecureSetting.KEY)) {
        keys.put(key, value);
      }
    });
    return keys;
  }

  /** Writes the file into a folder, and returns it. */
  public static Path write(Path folder, Map<String, String> keys) {
    String text =
        keys.entrySet().stream()
            .map(entry -> entry.getKey() + "=" + escaped(entry.getValue()) + "\n")
            .collect(Collectors.joining());
    try {
      return Files.writeString(folder.resolve(NAME), text);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** ZooKeeper reads the file as Latin-1 and treats a backslash as an escape. */
  private static String escaped(String value) {
    return value
        .chars()
        .mapToObj(letter ->
            letter == '\\' || letter >= 0x7F
                ? "\\u%04x".formatted(letter)
                : Character.toString(letter))
        .collect(Collectors.joining());
  }

  /** A node's named port; throws {@link IllegalArgumentException} if there is none. */
  public static int port(Map<String, Integer> ports, String name) {
    return Arguments.found(ports.get(name), "no port " + name + " among " + ports);
  }
}
