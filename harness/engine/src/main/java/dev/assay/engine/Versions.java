package dev.assay.engine;

import java.util.Map;
import java.util.TreeMap;

/** The versions of everything that ran. */
public final class Versions {
  private Versions() {}

  public static String assay() {
    String version = Versions.class.getPackage().getImplementationVersion();
    return version == null ? "development" : version;
  }

  /** Adds the version of the system under test, under its name, unless it is empty. */
  public static Map<String, String> with(String system, String version) {
    Map<String, String> versions = all();
    if (!version.isEmpty()) {
      versions.putIfAbsent(system, version);
    }
    return versions;
  }

  /** The versions of Assay, Java and the operating system. */
  public static Map<String, String> all() {
    Map<String, String> versions = new TreeMap<>();
    versions.put("assay", assay());
    versions.put("java", System.getProperty("java.version", "unknown"));
    versions.put("os", System.getProperty("os.name") + " " + System.getProperty("os.version"));
    return versions;
  }
}
