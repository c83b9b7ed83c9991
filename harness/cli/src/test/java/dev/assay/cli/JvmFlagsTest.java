package dev.assay.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.assay.core.run.JvmFlags;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The JVM flags of the product are defined in one file. */
class JvmFlagsTest {
  static final Path FILE =
      Path.of("harness/core/src/main/resources/dev/assay/core/run/jvm-flags.properties");

  /** Flags that name a file or a size computed by the caller cannot be shared. */
  private static final Pattern FLAG =
      Pattern.compile(
          "(-XX:(?!AOTCache|DumpLoadedClassList|Shared\\w+File|ErrorFile|MaxRAMPercentage)"
              + "|--sun-misc|--enable-native)[^\\s\"]*");

  private final SourceTree tree = SourceTree.ofProject();

  @Test
  void neitherTheLauncherNorTheReleaseNorAnyModuleHasACopy() {
    List<Path> files =
        Stream.concat(
                Stream.of(Path.of("assay"), Path.of(".build/Release.java")),
                tree.ending(".java").stream()
                    .filter(file -> file.toString().contains("/src/main/")))
            .toList();
    assertThat(files).anyMatch(file -> file.endsWith("ReferenceSystem.java"));
    assertThat(files)
        .allSatisfy(file -> assertThat(flags(file)).as("use %s in %s", FILE, file).isEmpty());
  }

  /** An ENTRYPOINT cannot read the file, so it has the only copy. */
  @Test
  void theDockerfileOfTheServerAgreesWithTheFile() {
    assertThat(flags(Path.of("reference-server/docker/Dockerfile")))
        .containsExactlyElementsOf(JvmFlags.of("collector", "node", "unsafe"));
  }

  private List<String> flags(Path file) {
    return tree.lines(file).stream()
        .filter(line -> !line.matches("\\s*(#|\\*|/\\*|//).*"))
        .flatMap(line -> FLAG.matcher(line).results().map(MatchResult::group))
        .toList();
  }
}
