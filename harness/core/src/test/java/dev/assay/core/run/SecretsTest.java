package dev.assay.core.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class SecretsTest {
  @Test
  void aHiddenSettingIsPrintedAsAMaskAndRevealedAgain() {
    Map<String, String> given = Map.of("db-password", "swordfish", "user", "u");

    Map<String, String> hidden = Secrets.hide(given, Secrets::isName);

    assertThat(hidden).isEqualTo(Map.of("db-password", Secrets.MASK, "user", "u"));
    assertThat(new PastedCommand().settings(given).toString()).doesNotContain("swordfish");
    assertThat(Secrets.revealed(hidden)).isEqualTo(given);
    assertThat(Secrets.environment(hidden)).isEqualTo(Map.of("ASSAY_SET_DB_PASSWORD", "swordfish"));
  }

  @Test
  void aSettingThatContainsASecretIsHiddenToo() {
    Map<String, String> given = Map.of("api-token", "tuna-4711-x", "dsn", "db://u:tuna-4711-x@h");

    Map<String, String> hidden = Secrets.hide(given, Secrets::isName);

    assertThat(hidden.values()).containsOnly(Secrets.MASK);
    assertThat(Secrets.revealed(hidden)).isEqualTo(given);
  }

  @Test
  void aPasswordFromAFileIsMaskedOnceItIsRead(@TempDir Path folder) throws IOException {
    Path file = Files.writeString(folder.resolve("login"), "marlinfish\n");
    assertThat(Secrets.read("--connect password-file", "" + file)).isEqualTo("marlinfish");
    assertThat(Secrets.masked("AUTH marlinfish")).isEqualTo("AUTH REDACTED");
  }

  @Test
  void theKeysInTheOutputOfInitAreMaskedUntilTheRunEnds(@TempDir Path folder) throws IOException {
    Files.writeString(
        RunFiles.secret(folder, "n1"), "{\"unseal_keys\":[\"q+Zx/81Lm0a=\"]}\npin 12");
    String text = "bad unseal_keys q+Zx/81Lm0a= for pin 12 at term=12";

    Secrets.rememberOutputs(new RunFiles(folder));
    assertThat(Secrets.masked(text)).isEqualTo("bad unseal_keys REDACTED for REDACTED at term=12");
    Secrets.forget(new RunFiles(folder));
    assertThat(Secrets.masked(text)).isEqualTo(text);
  }

  @Test
  void anInheritedVariableIsASecretIfItHasASecretsNameAndIsNoWordOrPath() {
    Map<String, String> variables =
        Map.of(
            "A_TOKEN",
            "ghs_16C7e42F",
            "B_TOKEN",
            "none",
            "C_CREDENTIALS",
            "/etc/c.json",
            "D",
            "abcd-1234");
    assertThat(Secrets.inherited(variables)).containsExactly("ghs_16C7e42F");
  }

  @Test
  void aMaskWithoutAValueSaysHowToSupplyIt() {
    assertThatThrownBy(() -> Secrets.revealed(Map.of("never.given", Secrets.MASK)))
        .hasMessageEndingWith("environment variable ASSAY_SET_NEVER_GIVEN");
  }

  @Test
  void aPasswordInPlaceOfItsFileIsNotRepeated() {
    assertThatThrownBy(() -> Secrets.read("password-file", "swordfish"))
        .hasMessage("password-file=FILE must name a readable text file in UTF-8");
  }
}
