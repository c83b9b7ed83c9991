package dev.assay.core.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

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
  void theStartOfASecretIsMaskedWhereATextWasCut() {
    List<String> secrets = List.of("swördfish", "other");
    assertThat(Secrets.masked("uses swördf…", secrets)).isEqualTo("uses REDACTED…");
    assertThat(Secrets.masked("uses sw\uFFFD…", secrets)).isEqualTo("uses REDACTED…");
    assertThat(Secrets.masked("uses a key…", secrets)).isEqualTo("uses a key…");
    assertThat(Secrets.masked("uses swördf", secrets)).isEqualTo("uses swördf");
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
