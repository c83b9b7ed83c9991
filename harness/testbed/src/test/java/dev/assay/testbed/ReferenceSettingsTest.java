package dev.assay.testbed;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.assay.engine.UsageException;
import dev.assay.testbed.bugs.SearchTargets;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class ReferenceSettingsTest {
  @Test
  void anUnknownSettingIsRefusedWithAHint() {
    assertThatThrownBy(() -> ReferenceExtension.requireKnown(Map.of("bug", "stale")))
        .isInstanceOf(UsageException.class)
        .hasMessage(
            "--set bug=stale: the reference server has no seeded bug of that name; for your own"
                + " server, also give --plugin JAR");
    assertThatThrownBy(() -> ReferenceExtension.requireKnown(Map.of("older.tickTme", "5")))
        .isInstanceOf(UsageException.class)
        .hasMessageStartingWith("--set older.tickTme=5: unknown reference-server setting tickTme")
        .hasMessageContaining("did you mean tickTime?")
        .hasMessageContaining("--plugin");
  }

  @Test
  void serverAndClusterSettingsAreAccepted() {
    assertThatCode(() ->
            ReferenceExtension.requireKnown(
                Map.of(
                    "tickTime", "200",
                    "older.featureLevel", "1",
                    "firstPort", "20000",
                    "heap", "1g",
                    "bug", "reply-before-commit, quorum-short")))
        .doesNotThrowAnyException();
  }

  /** The command that repeats such a run names its settings. */
  @Test
  void settingsOfSeededBugSearchesAreAccepted() {
    assertThat(SearchTargets.all())
        .isNotEmpty()
        .allSatisfy(target -> ReferenceExtension.requireKnown(target.real().settings()));
  }
}
