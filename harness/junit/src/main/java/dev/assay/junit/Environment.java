package dev.assay.junit;

import dev.assay.cluster.EnvironmentException;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.opentest4j.AssertionFailedError;
import org.opentest4j.TestAbortedException;

/** What it is to a test that this machine lacks something which it needs. */
final class Environment {
  /** Whether it is a failure; the variable {@code ASSAY_REQUIRE=1} says the same. */
  static final String REQUIRE = "assay.require";

  private Environment() {}

  /** The test is skipped, unless the build demands that nothing is missing. */
  static RuntimeException absent(
      EnvironmentException lacking, AssayTest test, ExtensionContext context) {
    if (context.getConfigurationParameter(REQUIRE).map(Boolean::valueOf).orElse(false)
        || "1".equals(System.getenv("ASSAY_REQUIRE"))
        || (test.cluster().equals("docker") && "1".equals(System.getenv("ASSAY_REQUIRE_DOCKER")))) {
      throw new AssertionFailedError("this must not be missing: " + lacking.getMessage(), lacking);
    }
    return new TestAbortedException(lacking.getMessage(), lacking);
  }
}
