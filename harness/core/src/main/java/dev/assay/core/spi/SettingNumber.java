package dev.assay.core.spi;

import java.util.Map;

/** Reads numeric settings of a cluster's nodes. */
public final class SettingNumber {
  private static final int MOST_DIGITS = 9;

  private SettingNumber() {}

  /**
   * The highest value of a setting on any node; an older version may have its own, as {@code
   * older.NAME}. Returns {@code usual} if no numeric value is set.
   */
  public static long highest(Map<String, String> settings, String name, long usual) {
    return settings.entrySet().stream()
        .filter(setting -> setting.getKey().equals(name) || setting.getKey().endsWith("." + name))
        .map(Map.Entry::getValue)
        .filter(value -> value.matches("\\d{1," + MOST_DIGITS + "}"))
        .mapToLong(Long::parseLong)
        .max()
        .orElse(usual);
  }
}
