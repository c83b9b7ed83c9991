package dev.assay.cli.check;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.assay.checker.Limits;
import dev.assay.output.StatusLine;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The line that a long check shows on a terminal. */
class CheckProgressTest {
  @Test
  void itShowsReadingThenCheckingAndErasesItself(@TempDir Path folder) throws IOException {
    Path file = Files.write(folder.resolve("h.edn"), new byte[3 << 20]);
    ByteArrayOutputStream screen = new ByteArrayOutputStream();
    try (CheckProgress progress =
            new CheckProgress(file, new StatusLine(new PrintStream(screen, true, UTF_8), true));
        InputStream in = progress.counting(Files.newInputStream(file))) {
      assertThat(in.readNBytes(2 << 20)).hasSize(2 << 20);
      progress.show();
      progress.checking(7, Limits.DEFAULT);
      progress.show();
    }
    assertThat(screen.toString(UTF_8))
        .containsSubsequence("h.edn: read 2 of 3 MB", "h.edn: checking 7 lines (--timeout 60s)")
        .endsWith("\r\033[K");
  }
}
