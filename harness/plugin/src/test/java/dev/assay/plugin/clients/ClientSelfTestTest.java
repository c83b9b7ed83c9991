package dev.assay.plugin.clients;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import dev.assay.plugin.ProgramClient;
import dev.assay.plugin.program.ClientProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Client programs that cannot be used, as their authors first write them. */
@Timeout(60)
class ClientSelfTestTest {
  /** Says the same of each operation, by a command that is given its id. */
  private static final String LOOP =
      """
      while read -r line; do
        id=${line#*'"id":'}
        id=${id%%,*}
        SAY
      done
      """;

  private static String answering(String type) {
    return LOOP.replace(
        "SAY", "printf '{\"id\":%s,\"type\":\"" + type + "\",\"value\":1}\\n' \"$id\"");
  }

  private static String tried(String script) throws IOException, InterruptedException {
    return tried(script, 30_000);
  }

  private static String tried(String script, long millis) throws IOException, InterruptedException {
    return ClientSelfTest.of("127.0.0.1:1", List.of("sh", "-c", script), millis);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '\0',
      textBlock =
          """
          exec /nowhere/client                    | exited with status 127 | /nowhere/client
          exec /etc/passwd                        | exited with status 126 | denied
          echo no module x >&2; exit 1            | exited with status 1   | no module x
          read -r l; echo no key x >&2; exit 3    | exited with status 3   | no key x
          read -r l; echo hello; sleep 60         | not JSON: hello  |
          read -r l; echo odd >&2; echo hello     | not JSON: hello  | odd
          seq 9999 >&2; echo odd >&2; echo hello  | not JSON: hello  | odd
          """)
  void aFaultyProgramIsReportedWithItsOutput(String script, String what, String said)
      throws Exception {
    assertThat(tried(script)).contains(what, said == null ? "" : said).hasLineCount(1);
  }

  @Test
  void aSilentProgramIsReportedWithItsErrorOutput(@TempDir Path folder) throws Exception {
    assertThat(tried("sleep 60", 100)).contains("within 100 ms");
    Path written = folder.resolve("written");
    var words = List.of("sh", "-c", "echo waits for x >&2; : >" + written + "; sleep 60");
    try (ClientProcess client = ClientProcess.start("127.0.0.1:1", words, 100, false)) {
      while (!Files.exists(written) && !Thread.currentThread().isInterrupted()) {
        Thread.onSpinWait();
      }
      assertThatIOException()
          .isThrownBy(() -> {
            client.awaitReady(100, Map.of());
            var _ = new ProgramClient(client).read("k");
          });
      assertThat(client.why()).contains("within 100 ms", "waits for x").hasLineCount(1);
    }
  }

  @Test
  void unflushedOutputIsDistinguishedFromSilence() throws Exception {
    String kept = "said=$(" + answering("ok") + "); echo \"$said\"";
    assertThat(tried(kept, 1_500)).contains("only after its input was closed", "flush its output");
  }

  @Test
  void aProgramThatFailsIntermittentlyIsAccepted(@TempDir Path folder) throws Exception {
    Path once = folder.resolve("once");
    String first = "[ -e %1$s ] || { touch %1$s; exit 1; }%n".formatted(once);
    assertThat(tried(first + answering("ok"))).isEmpty();
    assertThat(once).exists();
  }

  @Test
  void anIndeterminateServerReplyIsNotBlamedOnTheClient() throws Exception {
    assertThat(tried(answering("info"))).isEmpty();
  }
}
