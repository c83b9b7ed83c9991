package dev.assay.core.run;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class SecretMaskTest {
  @ParameterizedTest
  @ValueSource(
      strings = {
        "p\"ö/s&1 x",
        "p\\\"ö/s&1 x",
        "p\\\"\\u00f6/s&1 x",
        "p\\\"ö\\/s&1 x",
        "p\\\"ö/s\\u00261 x",
        "p%22%C3%B6%2Fs%261%20x",
        "p\"Ã¶/s&1 x",
        "cCLDti9zJjEgeA"
      })
  void aSecretIsMaskedAsProgramsEscapeIt(String printed) {
    assertThat(SecretMask.of(List.of("p\"ö/s&1 x")).masked("<" + printed + ">"))
        .isEqualTo("<REDACTED>");
  }

  @Test
  void aShortSecretIsMaskedOnlyAsAWholeWord() {
    assertThat(SecretMask.of(List.of("ok")).masked("token=ok")).isEqualTo("token=REDACTED");
  }

  @Test
  void secretsThatOverlapLeaveNothingOfEither() {
    assertThat(SecretMask.of(List.of("abcdef12", "ef12ghij")).masked("abcdef12ghij"))
        .isEqualTo("REDACTED");
  }

  @Test
  void theStartOfASecretIsMaskedWhereATextWasCut() {
    SecretMask mask = SecretMask.of(List.of("swördfish", "other"));

    assertThat(mask.masked("uses swördf…")).isEqualTo("uses REDACTED…");
    assertThat(mask.masked("uses sw\uFFFD…")).isEqualTo("uses REDACTED…");
    assertThat(mask.masked("uses a key…")).isEqualTo("uses a key…");
    assertThat(mask.masked("uses swördf")).isEqualTo("uses swördf");
  }
}
