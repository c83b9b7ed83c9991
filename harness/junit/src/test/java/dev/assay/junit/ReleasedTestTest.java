package dev.assay.junit;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.platform.engine.TestExecutionResult.Status;

/** Tests that were compiled against an earlier version; their source lies beside their jar. */
final class ReleasedTestTest {
  private static final Path JAR = Path.of("src/test/resources/compatibility/test.jar");

  private final ClassLoader before = Thread.currentThread().getContextClassLoader();
  private URLClassLoader users = new URLClassLoader(new URL[0]);

  /** JUnit looks for the classes of tests there. */
  @BeforeEach
  void loadJar() throws IOException {
    users = new URLClassLoader(new URL[] {JAR.toUri().toURL()}, before);
    Thread.currentThread().setContextClassLoader(users);
  }

  @AfterEach
  void closeJar() throws IOException {
    Thread.currentThread().setContextClassLoader(before);
    users.close();
  }

  private Ran ran(String method) throws ClassNotFoundException {
    return Ran.method(users.loadClass("released.junit.ClusterTest"), method);
  }

  @Test
  void eachSeedIsATestThatPasses() throws ClassNotFoundException {
    Ran ran = ran("holds(dev.assay.junit.AssayRun)");
    assertThat(ran.ends()).isEmpty();
    assertThat(ran.passed()).isEqualTo(2);
  }

  @Test
  void aBugIsAFailureWithItsCounterexample() throws ClassNotFoundException {
    Ran ran = ran("doesNotHold");
    assertThat(ran.status()).isEqualTo(Status.FAILED);
    assertThat(ran.message()).startsWith("INVALID: ").contains("\n  seed:   1");
  }
}
