package dev.assay.core.proc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

final class ProcessTableTest {
  @Test
  void readsALineWhoseProgramHasBlanksAndBracketsInItsName() {
    ProcessState state =
        ProcessState.parse(
            "4711 (a (b) T) S 12 4711 4700 0 -1 4194560 1 2 3 4 5 6 7 8 20 0 19 0 987654 11 12");
    assertThat(state).isEqualTo(new ProcessState(4711, 'S', 12, 4711, 4700, 19, 11, 987_654));
    assertThat(state.stopped()).isFalse();
    assertThat(state.dead()).isFalse();
  }

  @Test
  void aProcessIsNotDeadWhileAnotherThreadThanItsFirstOneIsEnding() {
    String line = "4711 (java) Z 12 4711 4700 0 -1 4194560 1 2 3 4 5 6 7 8 20 0 %d 0 987654 11 12";
    assertThat(ProcessState.parse(line.formatted(3)).dead()).isFalse();
    assertThat(ProcessState.parse(line.formatted(3)).endedThread()).isTrue();
    assertThat(ProcessState.parse(line.formatted(1)).dead()).isTrue();
  }

  @Test
  void aProcessThatWasReapedWhileItsLineWasWrittenIsDead() {
    String line = "4711 (sh) R 0 -1 -1 0 -1 4194560 1 2 3 4 5 6 7 8 20 0 0 0 987654 11 12";
    assertThat(ProcessState.parse(line).dead()).isTrue();
  }

  /** The kernel keeps 15 bytes of a name, and the last one here is half of a letter. */
  @Test
  void findsAProcessWhoseNameIsTruncatedInsideACharacter() throws Exception {
    String named = "printf 'fourteen-bytes\\303\\274' >/proc/$$/comm; echo; read _";
    Process process = new ProcessBuilder("sh", "-c", named).start();
    try {
      assertThat(process.getInputStream().read()).isEqualTo('\n');
      long pid = process.pid();
      byte[] line = Files.readAllBytes(Path.of("/proc", Long.toString(pid), "stat"));
      assertThat(new String(line, StandardCharsets.ISO_8859_1)).contains("(fourteen-bytes\u00c3)");
      assertThat(ProcessTable.find(pid)).map(ProcessState::pid).contains(pid);
      assertThat(ProcessTable.all()).anyMatch(each -> each.pid() == pid);
    } finally {
      process.destroyForcibly();
    }
  }

  @Test
  void rejectsAMalformedLine() {
    assertThatThrownBy(() -> ProcessState.parse("4711 java S"))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("4711 java S");
  }

  @Test
  void findsThisProcessItsThreadsAndItsCommand() {
    long pid = ProcessHandle.current().pid();
    ProcessState self = ProcessTable.find(pid).orElseThrow();
    assertThat(self.startTicks()).isPositive();
    assertThat(ProcessTable.all()).anyMatch(p -> p.pid() == pid);
    assertThat(ProcessTable.group(self.group())).anyMatch(p -> p.pid() == pid);
    assertThat(ProcessTable.threads(pid)).hasSizeGreaterThan(1);
    assertThat(ProcessTable.command(pid).getFirst()).endsWith("java");
    assertThat(ProcessTable.environment(pid)).anyMatch(entry -> entry.startsWith("PATH="));
  }

  @Test
  void anUnusedPidIsNotFound() {
    assertThat(ProcessTable.find(Integer.MAX_VALUE)).isEmpty();
    assertThat(ProcessTable.threads(Integer.MAX_VALUE)).isEmpty();
    assertThat(ProcessTable.environment(Integer.MAX_VALUE)).isEmpty();
  }
}
