package dev.assay.checker.example;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

class LibraryPageTest {
  private static final String SOURCE = "src/test/java/dev/assay/checker/example/Tickets.java";

  @Test
  void thePageShowsTheCompiledExampleAndItsOutput() throws IOException {
    String page = Files.readString(Path.of("../../docs/guides/check.md"));
    String source = Files.readString(Path.of(SOURCE));
    String shown = source.substring(source.indexOf("import"));
    assertThat(shown.lines()).hasSizeLessThanOrEqualTo(40);
    PrintStream before = System.out;
    ByteArrayOutputStream printed = new ByteArrayOutputStream();
    System.setOut(new PrintStream(printed, true, StandardCharsets.UTF_8));
    try {
      new Tickets().main();
    } finally {
      System.setOut(before);
    }
    String said = printed.toString(StandardCharsets.UTF_8);
    assertThat(said).startsWith("INVALID");
    assertThat(page).contains(shown, said);
  }
}
