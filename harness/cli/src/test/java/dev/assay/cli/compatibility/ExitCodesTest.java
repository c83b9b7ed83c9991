package dev.assay.cli.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Scripts rely on these numbers, and on 1 meaning a violation and nothing else. */
final class ExitCodesTest {
  @TempDir private Path folder;

  private int check(String history, String... more) throws Exception {
    Path file = Files.writeString(folder.resolve("history.jsonl"), history);
    String[] words = new String[more.length + 4];
    words[0] = "check";
    words[1] = "--model";
    words[2] = "register";
    words[3] = file.toString();
    System.arraycopy(more, 0, words, 4, more.length);
    return AssayCall.of(words).exitCode();
  }

  @Test
  void theExitCodeReflectsTheVerdict() throws Exception {
    assertThat(check(Histories.GOOD)).isZero();
    assertThat(check(Histories.STALE_READ)).isEqualTo(1);
    assertThat(check("")).isEqualTo(2);
  }

  @Test
  void invalidTakesPrecedenceOverUnknown() throws Exception {
    Path nothing = Files.writeString(folder.resolve("nothing.jsonl"), "");
    assertThat(check(Histories.STALE_READ, nothing.toString())).isEqualTo(1);
    assertThat(check(Histories.GOOD, nothing.toString())).isEqualTo(2);
  }

  @Test
  void badArgumentsAreUsageErrors() throws Exception {
    assertThat(AssayCall.of().exitCode()).isEqualTo(64);
    assertThat(check(Histories.GOOD, "--no-such-option")).isEqualTo(64);
    assertThat(AssayCall.of("run", "--workload", "nonsense").exitCode()).isEqualTo(64);
  }

  @Test
  void anUnreadableFileIsAnInputError() throws Exception {
    assertThat(check(Histories.GOOD, folder.resolve("missing").toString())).isEqualTo(66);
    assertThat(check(Histories.GOOD.replace("\"f\":", "\"f\""))).isEqualTo(66);
  }

  @Test
  void anUnwritableFileIsAnOutputError() throws Exception {
    String out = Files.writeString(folder.resolve("there.edn"), "").toString();
    String in = Files.writeString(folder.resolve("in.jsonl"), Histories.GOOD).toString();
    assertThat(AssayCall.of("convert", in, out).exitCode()).isEqualTo(73);
    assertThat(AssayCall.of("convert", in, out, "--force").exitCode()).isZero();
  }

  /** What cannot be provoked here: a fault of the harness, a machine that lacks something. */
  @Test
  void theOtherExitCodesKeepTheirNumbers() throws ReflectiveOperationException {
    assertThat(constant("INTERNAL")).isEqualTo(70);
    assertThat(constant("ENVIRONMENT")).isEqualTo(75);
    assertThat(constant("INTERRUPTED")).isEqualTo(130);
  }

  private static int constant(String name) throws ReflectiveOperationException {
    var field = Class.forName("dev.assay.output.ExitCode").getDeclaredField(name);
    field.setAccessible(true);
    return field.getInt(null);
  }
}
