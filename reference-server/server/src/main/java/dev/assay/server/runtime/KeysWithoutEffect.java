package dev.assay.server.runtime;

import java.nio.charset.StandardCharsets;
import java.util.Objects;
import java.util.Optional;
import java.util.Scanner;
import java.util.stream.Stream;

/** The ZooKeeper configuration keys that this server ignores, and the consequences. */
final class KeysWithoutEffect {
  /** Each line has comma-separated key prefixes, a bar, and the consequence. */
  private static final String TABLE = "keys-without-effect.txt";

  private KeysWithoutEffect() {}

  /** The warning for an ignored or unknown key. */
  static String warning(Setting setting) {
    return consequence(setting.key())
        .map(text -> "%s: %s has no effect: %s".formatted(setting.origin(), setting.key(), text))
        .orElse("%s: unknown key %s has no effect".formatted(setting.origin(), setting.key()));
  }

  /** What the server does instead; empty for an unknown key. */
  static Optional<String> consequence(String key) {
    var file = Objects.requireNonNull(KeysWithoutEffect.class.getResourceAsStream(TABLE), TABLE);
    try (Scanner table = new Scanner(file, StandardCharsets.UTF_8)) {
      return table
          .useDelimiter("\n")
          .tokens()
          .map(line -> line.split("\\|", -1))
          .filter(line -> Stream.of(line[0].split(",", -1)).anyMatch(key::startsWith))
          .findFirst()
          .map(line -> line[1]);
    }
  }
}
