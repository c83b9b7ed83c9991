package dev.assay.systems.zookeeper.client;

import dev.assay.core.spi.SettingNumber;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** The file {@code zoo.cfg}: one key and its value a line. */
public final class ZooCfgWriter {
  private static final String NAME = "zoo.cfg";

  /** Measured are one to two seconds; the rest is for a machine that does other work. */
  private static final long FAILOVER_MILLIS = 5_000;

  /** In so many times the silence that tells that a leader is lost another one serves. */
  private static final long SILENCES = 5;

  private ZooCfgWriter() {}

  /** Within what time a majority serves without the leader that it had, with such settings. */
  public static long failoverMillis(Map<String, String> settings) {
    long silence =
        SettingNumber.highest(settings, "tickTime", 200)
            * SettingNumber.highest(settings, "syncLimit", 5);
    return Math.max(FAILOVER_MILLIS, SILENCES * silence);
  }

  /**
   * What the cluster decides, and then what is usual, where the user sets nothing else. A blank
   * setting counts as none.
   *
   * @throws IllegalArgumentException for a setting that only the cluster can make
   */
  public static Map<String, String> merged(
      Map<String, String> decided, Map<String, String> usual, Map<String, String> settings) {
    for (String key : settings.keySet()) {
      if (decided.containsKey(key)) {
        throw new IllegalArgumentException(key + " is not free: the cluster decides it");
      }
    }
    Map<String, String> keys = new LinkedHashMap<>(decided);
    keys.putAll(new TreeMap<>(usual));
    settings.forEach((key, value) -> {
      if (!value.isBlank() && !key.equals(ServerJvm.HEAP)) {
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

  /** ZooKeeper reads the file as Latin-1, and takes a backslash for the beginning of a code. */
  private static String escaped(String value) {
    return value
        .chars()
        .mapToObj(letter ->
            letter == '\\' || letter >= 0x7F
                ? "\\u%04x".formatted(letter)
                : Character.toString(letter))
        .collect(Collectors.joining());
  }

  /**
   * One of a node's ports.
   *
   * @throws IllegalArgumentException when there is none of that name
   */
  public static int port(Map<String, Integer> ports, String name) {
    Integer port = ports.get(name);
    if (port == null) {
      throw new IllegalArgumentException("no port " + name + " among " + ports);
    }
    return port;
  }
}
