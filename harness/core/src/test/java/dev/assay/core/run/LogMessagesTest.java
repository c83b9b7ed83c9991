package dev.assay.core.run;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

final class LogMessagesTest {
  private static String end(String output) {
    return String.join(" | ", LogMessages.last(output.lines().toList(), 3));
  }

  @Test
  void theErrorAboveAUsageTextIsShown() {
    String usage =
        """
        Usage: store [options]

        Stores things. Any error is fatal.

        Server Options:
            -p, --port <port>   The port
                                to listen on
        Commands:
          store proxy
        """;
    assertThat(end("unknown flag: -x\n" + usage)).isEqualTo("unknown flag: -x | [usage text]");
    assertThat(end(usage)).startsWith("Usage: store [options] | Stores things.");
  }

  @Test
  void theErrorBelowAUsageTextIsShown() {
    assertThat(end("usage: a.py [-h]\n            [-p PORT]\na.py: error: no such argument: -x\n"))
        .isEqualTo("[usage text] | a.py: error: no such argument: -x");
  }

  @Test
  void anEarlierUsageTextHidesNothingOfALaterStart() {
    assertThat(end("Usage:\n  a [flags]\n  10:00:01 options\n  -p 1\n  10:00:02 disk full\n"))
        .isEqualTo("  10:00:01 options |   -p 1 |   10:00:02 disk full");
  }

  @Test
  void theErrorAboveAStackTraceIsShown() {
    String java = "a.Failure: no epoch\n" + "\tat a.B.c(B.java:1)\n".repeat(9) + "\t... 3 more\n";
    assertThat(end(java)).isEqualTo("a.Failure: no epoch | [stack trace]");
    String go = "\ngoroutine 1 [running]:\nmain.open(0x1)\n\t/src/main.go:7 +0x1d\n";
    assertThat(end("panic: bad log\n" + go.repeat(50))).isEqualTo("panic: bad log | [stack trace]");
  }
}
