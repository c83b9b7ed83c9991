package dev.assay.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.assay.cli.Main.StandardOutput;
import dev.assay.output.ExitCode;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import org.junit.jupiter.api.Test;

final class StandardOutputTest {
  @Test
  void aFailureToPrintResultsIsAnErrorButDoesNotHideAViolation() throws IOException {
    assertThat(codeAfter(ExitCode.VALID, new FileOutputStream("/dev/full")))
        .isEqualTo(ExitCode.NO_OUTPUT);
    assertThat(codeAfter(ExitCode.UNKNOWN, new FileOutputStream("/dev/full")))
        .isEqualTo(ExitCode.NO_OUTPUT);
    assertThat(codeAfter(ExitCode.INVALID, new FileOutputStream("/dev/full")))
        .isEqualTo(ExitCode.INVALID);
    assertThat(codeAfter(ExitCode.ENVIRONMENT, new FileOutputStream("/dev/full")))
        .isEqualTo(ExitCode.ENVIRONMENT);
    assertThat(codeAfter(ExitCode.VALID, OutputStream.nullOutputStream()))
        .isEqualTo(ExitCode.VALID);
  }

  @Test
  void aPipeClosedByItsReaderIsNotAnError() {
    OutputStream closed =
        new OutputStream() {
          @Override
          public void write(int one) throws IOException {
            throw new IOException("Broken pipe");
          }
        };
    assertThat(codeAfter(ExitCode.VALID, closed)).isEqualTo(ExitCode.VALID);
  }

  private static int codeAfter(int code, OutputStream below) {
    StandardOutput output = new StandardOutput(below);
    try (PrintStream printer = output.printer()) {
      printer.println("a result");
    }
    return Main.printed(code, output);
  }
}
