package dev.assay.core.run;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

final class PastedCommandTest {
  @AfterEach
  void calledAsUsual() {
    System.clearProperty("assay.command");
  }

  @Test
  void startsWithTheCommandThatTheUserInvoked() {
    assertThat(PastedCommand.of("run", "--replay", "a b")).isEqualTo("./assay run --replay 'a b'");
    System.setProperty("assay.command", "../my tools/assay");
    assertThat(PastedCommand.of("run")).isEqualTo("'../my tools/assay' run");
  }

  @Test
  void eachArgumentIsQuotedForTheShell() {
    assertThat(PastedCommand.of("check", "it's", "", "$HOME", "~", "a=b"))
        .isEqualTo("./assay check 'it'\\''s' '' '$HOME' '~' a=b");
  }
}
