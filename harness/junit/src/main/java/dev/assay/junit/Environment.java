package dev.assay.junit;

import java.io.IOException;
import java.lang.reflect.Method;
import org.junit.jupiter.api.extension.ExtensionConfigurationException;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.opentest4j.AssertionFailedError;
import org.opentest4j.TestAbortedException;

/** Decides a test's outcome when it cannot run. */
final class Environment {
  /** With {@code false}, the test is skipped. It overrides the variable {@code ASSAY_REQUIRE}. */
  static final String REQUIRE = "assay.require";

  private Environment() {}

  /** Fails the test, or skips it if the build has asked for that. */
  static RuntimeException absent(IOException lacking, ExtensionContext context) {
    String required =
        context
            .getConfigurationParameter(REQUIRE)
            .orElseGet(() -> System.getenv().getOrDefault("ASSAY_REQUIRE", ""));
    if (!required.matches("(?i)false|0")) {
      throw new AssertionFailedError(
          "missing prerequisite: %s; -D%s=false skips such tests"
              .formatted(lacking.getMessage(), REQUIRE),
          lacking);
    }
    return new TestAbortedException(lacking.getMessage(), lacking);
  }

  /** The failure for a mistake in the test's attributes. */
  static RuntimeException invalid(RuntimeException wrong, ExtensionContext context) {
    Method method = context.getRequiredTestMethod();
    return new ExtensionConfigurationException(
        "@AssayTest %s.%s: %s"
            .formatted(
                method.getDeclaringClass().getSimpleName(), method.getName(), wrong.getMessage()),
        wrong);
  }
}
