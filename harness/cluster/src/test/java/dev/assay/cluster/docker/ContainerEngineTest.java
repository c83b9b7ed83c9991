package dev.assay.cluster.docker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assumptions.assumeThat;

import com.github.dockerjava.core.DefaultDockerClientConfig;
import dev.assay.cluster.EnvironmentException;
import dev.assay.core.fault.ActionKind;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Which engine is found, and what it rules out; no engine of the machine is asked. */
final class ContainerEngineTest {
  private static final String HOST = "DOCKER_HOST";
  private static final String CONFIG = "DOCKER_CONFIG";

  private final Map<String, String> before = new TreeMap<>();
  @TempDir Path folder;

  private void set(String property, String value) {
    before.put(property, System.getProperty(property, ""));
    System.setProperty(property, value);
  }

  @AfterEach
  void restore() {
    before.forEach((property, value) -> {
      if (value.isEmpty()) {
        System.clearProperty(property);
      } else {
        System.setProperty(property, value);
      }
    });
  }

  /** Whatever is asked next, it is asked there. */
  private static void assertChosen(String host) {
    assertThat(DefaultDockerClientConfig.createDefaultConfigBuilder().build().getDockerHost())
        .hasToString(host);
  }

  @Test
  void findsTheEngineThatDockerHostNamesAndAsksItAlone() throws IOException {
    try (PretendedEngine pretended = new PretendedEngine(folder.resolve("engine"), "{}")) {
      set(HOST, pretended.host());
      assertChosen(pretended.host());
      try (ContainerEngine engine = ContainerEngine.open()) {
        assertThat(engine.ruledOut()).isEmpty();
      }
      assertThat(pretended.asked).hasSize(2);
      assertThat(pretended.asked.getFirst()).contains("/_ping");
    }
  }

  @Test
  void findsTheEngineOfTheCurrentContext() throws IOException, NoSuchAlgorithmException {
    // That variable goes before all contexts.
    assumeThat(System.getenv(HOST)).as(HOST + " is set").isNull();
    try (PretendedEngine pretended = new PretendedEngine(folder.resolve("engine"), "{}")) {
      Files.writeString(folder.resolve("config.json"), "{\"currentContext\":\"mine\"}");
      byte[] name =
          MessageDigest.getInstance("SHA-256").digest("mine".getBytes(StandardCharsets.UTF_8));
      Path meta = folder.resolve("contexts/meta").resolve(HexFormat.of().formatHex(name));
      Files.createDirectories(meta);
      Files.writeString(
          meta.resolve("meta.json"),
          "{\"Name\":\"mine\",\"Endpoints\":{\"docker\":{\"Host\":\"%s\",\"SkipTLSVerify\":false}}}"
              .formatted(pretended.host()));
      set(CONFIG, folder.toString());
      assertChosen(pretended.host());
      try (ContainerEngine _ = ContainerEngine.open()) {
        assertThat(pretended.asked).singleElement().asString().contains("/_ping");
      }
    }
  }

  @Test
  void anEngineThatIsNamedAndSilentIsNotReplacedByAnother() {
    String silent = "unix://" + folder.resolve("silent");
    set(HOST, silent);
    assertChosen(silent);
    assertThatThrownBy(ContainerEngine::open)
        .isInstanceOf(EnvironmentException.class)
        .hasMessageStartingWith("no container engine responds at " + silent + ": install Docker");
  }

  @Test
  void namesWhatAnEngineWithoutControlGroupsRulesOut() throws IOException {
    String info = "{\"MemoryLimit\":false,\"CpuCfsQuota\":false,\"CgroupDriver\":\"none\"}";
    try (PretendedEngine pretended = new PretendedEngine(folder.resolve("engine"), info)) {
      set(HOST, pretended.host());
      assertChosen(pretended.host());
      try (ContainerEngine engine = ContainerEngine.open()) {
        assertThat(engine.ruledOut())
            .containsOnlyKeys(ActionKind.CPU, ActionKind.MEMORY, ActionKind.PAUSE)
            .containsEntry(
                ActionKind.PAUSE,
                "the container engine cannot freeze containers (it probably runs without its own"
                    + " cgroups)");
      }
    }
  }
}
