package dev.assay.plugin.app;

import java.time.Duration;
import java.util.List;
import java.util.Map;

/**
 * The servers of a test.
 *
 * @param addresses each as {@code host:port}
 * @param lease the claimed length of a lease or session, to which the code must set its library
 * @param settings those of the test or of its description
 */
public record Servers(List<String> addresses, Duration lease, Map<String, String> settings) {
  /** The addresses with commas between them, as ZooKeeper's clients take them. */
  public String connectString() {
    return String.join(",", addresses);
  }

  /** The value of a setting; empty if the test has none of that name. */
  public String setting(String name) {
    return settings.getOrDefault(name, "");
  }
}
