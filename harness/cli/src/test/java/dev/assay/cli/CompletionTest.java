package dev.assay.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.assay.cli.compatibility.AssayCall;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Sources the script of {@code assay completion} in bash, and calls it as the Tab key does. */
final class CompletionTest extends EmptyDistribution {
  private static final String TAB =
      """
      source ./completion
      COMP_WORDS=(assay "$@") COMP_CWORD=$# COMP_LINE="assay $*"
      COMP_LINE=${COMP_LINE// = /=}
      read -r _ _ _ _ function _ < <(complete -p assay)
      "$function" 2>/dev/null
      printf '%s\\n' "${COMPREPLY[@]}"
      """;

  @TempDir private Path folder;

  @BeforeEach
  void write() throws IOException, ReflectiveOperationException {
    Files.writeString(folder.resolve("completion"), AssayCall.of("completion").out());
  }

  @Test
  void commandsOptionsAndFilesAreCompleted() throws Exception {
    assertThat(offered("su")).containsExactly("suite");
    assertThat(offered("bugs", "h")).containsExactly("hunt");
    assertThat(offered("run", "--wo")).containsExactly("--workload");
    assertThat(offered("list", "")).containsExactlyElementsOf(ListCommand.CATALOGUES);
    assertThat(offered("run", "--file", "comp")).containsExactly("completion");
  }

  @Test
  void eachOptionOffersItsOwnValues() throws Exception {
    assertThat(offered("run", "--workload", "reg")).containsExactly("register", "register-local");
    assertThat(offered("run", "--system", "z")).containsExactly("zookeeper");
    assertThat(offered("run", "--faults", "kill-")).containsExactly("kill-leader", "kill-all");
    assertThat(offered("run", "--bug", "reply-b")).containsExactly("reply-before-commit");
    assertThat(offered("check", "--model", "cas")).containsExactly("cas-register");
    assertThat(offered("check", "--consistency", "ser")).containsExactly("serializable");
    assertThat(offered("convert", "--input-format", "j")).containsExactly("jsonl", "jepsen-log");
    assertThat(offered("convert", "--output-format", "j")).containsExactly("jsonl");
  }

  @Test
  void valuesAreCompletedAfterACommaAndAnEqualsSign() throws Exception {
    assertThat(offered("run", "--faults", "kill,ban")).containsExactly("kill,bandwidth");
    assertThat(offered("run", "--system", "=", "z")).containsExactly("zookeeper");
    assertThat(offered("run", "--system", "=")).isEqualTo(ListCommand.names("systems"));
  }

  /** The completions of the last word. Bash makes an equals sign a word of its own. */
  private List<String> offered(String... words) throws IOException, InterruptedException {
    List<String> command = new ArrayList<>(List.of("bash", "-c", TAB, "bash"));
    command.addAll(List.of(words));
    Process bash =
        new ProcessBuilder(command).directory(folder.toFile()).redirectErrorStream(true).start();
    String out = new String(bash.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(bash.waitFor()).as(out).isZero();
    return out.lines().toList();
  }
}
