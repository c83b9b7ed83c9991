package dev.assay.junit;

import dev.assay.cluster.EnvironmentException;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.opentest4j.AssertionFailedError;
import org.opentest4j.TestAbortedException;

/** Decides a test's outcome when this machine lacks a prerequisite. */
final class Environment {
  /** The property that makes this a failure, as does the variable {@code ASSAY_REQUIRE=1}. */
  static final String REQUIRE = "assay.require";

  private Environment() {}

  /** Skips the test, or fails it if the build requires all prerequisites. */
  static RuntimeException absent(
      EnvironmentException lacking, AssayTest test, ExtensionContext context) {
    if (context.getConfigurationParameter(REQUIRE).map(Boolean::valueOf).orElse(false)
        || "1".equals(System.getenv("ASSAY_REQUIRE"))
        || (test.cluster().equals("docker") && "1".equals(System.getenv("ASSAY_REQUIRE_DOCKER")))) {
      throw new AssertionFailedError("missing prerequisite: " + lacking.getMessage(), lacking);
    }
    return new TestAbortedException(lacking.getMessage(), lacking);
  }
}
