package dev.assay.server.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class AddressTest {
  @ParameterizedTest
  @CsvSource({
    "localhost:1, true",
    "127.88.0.3:1, true",
    "[::1]:1, true",
    "0.0.0.0:1, false",
    "192.0.2.1:1, false",
    "127.0.0.1.invalid:1, false"
  })
  void recognisesLoopbackHosts(String text, boolean loopback) {
    assertThat(Address.parse(text).loopback()).isEqualTo(loopback);
  }
}
