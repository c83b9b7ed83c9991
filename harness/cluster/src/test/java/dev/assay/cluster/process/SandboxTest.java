package dev.assay.cluster.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class SandboxTest {
  @TempDir private Path root;

  @ParameterizedTest
  @CsvSource({
    "proc/sys/kernel/apparmor_restrict_unprivileged_userns, 1, unprivileged_userns=0",
    "proc/sys/kernel/unprivileged_userns_clone, 0, sysctl -w kernel.unprivileged_userns_clone=1",
    "proc/sys/user/max_user_namespaces, 0, sysctl -w user.max_user_namespaces=",
    "proc/sys/user/max_user_namespaces, 100, run Assay as root;",
    ".dockerenv, '', this container with --privileged"
  })
  void theAdviceNamesWhatForbidsNamespaces(String file, String value, String advice)
      throws Exception {
    Files.createDirectories(root.resolve(file).getParent());
    Files.writeString(root.resolve(file), value + "\n");
    assertThat(Sandbox.remedy(root)).contains(advice);
  }
}
