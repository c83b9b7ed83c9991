package dev.assay.cluster.packet;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class HostStackTest {
  @Test
  void aHostWithoutRootRefusesToOpenItsGatesAndGivesTheReason() throws Exception {
    HostStack stack = new HostStack();
    stack.open(
        HostFilter.open("it needs root: sudo is not installed"),
        new HostStack.Access("198.18.0.2", Set.of(1), Set.of(), Set.of(22)),
        Optional.empty(),
        List::of);
    assertThatIOException()
        .isThrownBy(() -> stack.gates().open("198.18.0.2", Map.of("198.18.0.1", 1)))
        .withMessage("it needs root: sudo is not installed");
    assertThat(stack.gates().awaitCounts(Map.of())).isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "32768 60999 | '' | true",
        "32768 61000 | '' | false",
        "1024 65535 | 8080,61000-61199 | false",
        "1024 65535 | 8080,60000-61200 | true",
        "61201 65535 | '' | true"
      })
  void holdsNeedProbePortsThatNoConnectionGetsByChance(
      String ephemeral, String reserved, boolean possible) {
    assertThat(HostStack.portsLack(ephemeral.replace(' ', '\t') + "\n", reserved + "\n").isEmpty())
        .isEqualTo(possible);
  }
}
