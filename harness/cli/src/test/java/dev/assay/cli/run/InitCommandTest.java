package dev.assay.cli.run;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

final class InitCommandTest {
  private static final Path HOME = Path.of("/my tools/it's & co");

  @Test
  void generatedFilesFindAssayFromAnyFolder() {
    assertThat(located("../../assay run --nodes 1"))
        .isEqualTo("'/my tools/it'\\''s & co/assay' run --nodes 1");
    assertThat(located("see [clients](../../docs/reference/clients.md)"))
        .isEqualTo("see [clients](</my tools/it's & co/docs/reference/clients.md>)");
    assertThat(located("<assay.home>${project.basedir}/../..</assay.home>"))
        .isEqualTo("<assay.home>/my tools/it's &amp; co</assay.home>");
  }

  @Test
  void theScriptPathIsQuotedForTheShell() throws IOException, InterruptedException {
    Process shell =
        new ProcessBuilder("sh", "-c", located("assay=${ASSAY:-../..}") + "; printf %s \"$assay\"")
            .start();
    assertThat(new String(shell.getInputStream().readAllBytes(), StandardCharsets.UTF_8))
        .isEqualTo(HOME.toString());
    assertThat(shell.waitFor()).isZero();
  }

  private static String located(String text) {
    return InitCommand.located(text, HOME);
  }
}
