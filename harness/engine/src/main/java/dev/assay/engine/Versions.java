package dev.assay.engine;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;

/** The versions of everything that ran. */
public final class Versions {
  /** The key of Assay's commit among the versions. */
  public static final String COMMIT = "assay-commit";

  private static final String UNKNOWN = "unknown";

  private Versions() {}

  public static String assay() {
    String version = Versions.class.getPackage().getImplementationVersion();
    return version == null ? "development" : version;
  }

  /** The commit from which the distribution in use was built, or "unknown". */
  public static String commit() {
    String home = System.getProperty("assay.home", System.getenv("ASSAY_HOME"));
    String folder = System.getProperty("assay.dist", home);
    return folder == null ? UNKNOWN : commitIn(Path.of(folder));
  }

  /** The folder is a distribution, or a checkout that has built one. */
  static String commitIn(Path folder) {
    Path file = folder.resolve("COMMIT");
    try {
      return Files.readString(Files.exists(file) ? file : folder.resolve("target/dist/COMMIT"))
          .strip();
    } catch (IOException none) {
      return UNKNOWN;
    }
  }

  /** The version and the commit, as in "1.2.0 (commit 0123456789ab)". */
  public static String build() {
    return assay() + " (commit " + commit() + ")";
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
    versions.put(COMMIT, commit());
    versions.put("java", System.getProperty("java.version", "unknown"));
    versions.put("os", System.getProperty("os.name") + " " + System.getProperty("os.version"));
    return versions;
  }
}
