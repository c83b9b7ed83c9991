package dev.assay.checker;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class KnownNamesTest {
  private static final List<String> KNOWN =
      List.of("run", "register", "register-local", "report", "set", "partition-one");

  @ParameterizedTest
  @CsvSource({
    "rnu, run",
    "ru, run",
    "Register, register",
    "regster, register",
    "register_local, register-local",
    "registerlocal, register-local",
    "rep, report",
    "sett, set",
    "partion-one, partition-one"
  })
  void suggestsTheClosestName(String wrong, String meant) {
    assertThat(KnownNames.guess(wrong, KNOWN)).isEqualTo(" (did you mean " + meant + "?)");
  }

  @Test
  void suggestsNothingIfNoNameIsSimilar() {
    for (String wrong : List.of("", "x", "nonsense", "earthquake", "r".repeat(100_000))) {
      assertThat(KnownNames.guess(wrong, KNOWN)).as(wrong).isEmpty();
    }
  }

  @Test
  void listsAllKnownNames() {
    assertThat(KnownNames.unknown("command", "rnu", List.of("run", "set")))
        .isEqualTo("unknown command rnu (did you mean run?); expected one of: run, set");
    assertThat(KnownNames.unknown("command", "bureau", List.of("run", "set")))
        .isEqualTo("unknown command bureau; expected one of: run, set");
  }
}
