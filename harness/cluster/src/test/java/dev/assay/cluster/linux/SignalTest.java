package dev.assay.cluster.linux;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.assay.cluster.Deadline;
import dev.assay.core.proc.ProcessState;
import dev.assay.core.proc.ProcessTable;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class SignalTest {
  private static final Duration LIMIT = Duration.ofSeconds(30);

  @ParameterizedTest
  @CsvSource({"false,KILL,137", "false,TERM,143", "true,KILL,137"})
  void stopsResumesAndEndsAProcess(boolean shell, Signal last, int status) throws Exception {
    Process process = new ProcessBuilder("sleep", "100").start();
    long pid = process.pid();
    try {
      for (Signal signal : List.of(Signal.STOP, Signal.CONT, last)) {
        assertThat(shell ? signal.sendByShell(List.of(pid)) : signal.to(pid)).isTrue();
        assertThat(Deadline.in(LIMIT).poll(() -> stopped(pid) == (signal == Signal.STOP))).isTrue();
      }
      assertThat(process.waitFor(LIMIT)).isTrue();
      assertThat(process.exitValue()).isEqualTo(status);
    } finally {
      process.destroyForcibly();
    }
  }

  private static boolean stopped(long pid) {
    return ProcessTable.find(pid).filter(ProcessState::stopped).isPresent();
  }

  @Test
  void refusesBroadcastSignals() {
    assertThatThrownBy(() -> Signal.KILL.to(1)).isInstanceOf(IllegalArgumentException.class);
    assertThatThrownBy(() -> Signal.KILL.to(-1)).isInstanceOf(IllegalArgumentException.class);
  }
}
