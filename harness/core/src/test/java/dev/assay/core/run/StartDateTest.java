package dev.assay.core.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class StartDateTest {
  @ParameterizedTest
  @ValueSource(strings = {"00:00:00", "00:00:01", "11:59:59.9", "12:00:00", "23:59:59"})
  void aNewOneDayCertificateIsValidForHalfADayFromTheStart(String time) {
    Instant made = Instant.parse("2030-06-01T" + time + "Z");
    assertThat(StartDate.after(made))
        .isAfter(made)
        .isBeforeOrEqualTo(made.plus(Duration.ofHours(12)));
  }

  @Test
  void aDayBeginsAtMidnight() {
    assertThat(StartDate.parse("2026-01-01")).isEqualTo(StartDate.FIRST);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"", "today", "2030-13-01", "1969-12-31", "2262-04-12", "2030-06-01T12:00"})
  void anythingElseIsRefused(String text) {
    assertThatThrownBy(() -> StartDate.parse(text)).hasMessageContaining("is not a start date");
  }
}
