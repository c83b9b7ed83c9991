package dev.assay.cli.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

/**
 * A program that was compiled against an earlier checker still judges, with a model and a checker
 * of its own: {@code jars/checker} holds its source.
 */
final class ReleasedCheckerUserTest {
  @Test
  void aGoodHistoryIsValid() throws Exception {
    Map<String, String> said = judged(1L, -1L, 2L, -2L);
    assertThat(said)
        .containsEntry("lines", "6 6 0")
        .containsEntry("register", "good, linearizable good")
        .containsEntry("max register", "good, linearizable good, grows good");
    assertThat(said.get("workload")).contains("linearizable good", "survives good");
  }

  @Test
  void twoModelsGiveDifferentVerdictsOnTheSameHistory() throws Exception {
    assertThat(judged(2L, 1L, -2L))
        .hasEntrySatisfying(
            "register", word -> assertThat(word).startsWith("bad, linearizable bad"))
        .containsEntry("max register", "good, linearizable good, grows good");
  }

  @Test
  void aCustomCheckersViolationIsReportedWithItsEvidence() throws Exception {
    Map<String, String> said = judged(2L, -2L, 1L, -1L);
    assertThat(said.get("max register"))
        .startsWith("bad, linearizable bad (")
        .endsWith(", grows bad (shrunk)");
    assertThat(said.get("json"))
        .contains(
            "\"verdict\":\"invalid\"",
            "\"reason\":\"1 was read after 2.\"",
            "\"story\":[\"One client reads twice.\"]",
            "\"text\":\"at least 2\"");
  }

  @Test
  void aProgramChoosesWhetherStaleReadsAreViolations() throws Exception {
    String history =
        """
        {:process 0 :type :invoke :f :add :value 1} {:process 0 :type :ok :f :add :value 1}
        {:process 0 :type :invoke :f :read} {:process 0 :type :ok :f :read :value []}
        {:process 0 :type :invoke :f :read} {:process 0 :type :ok :f :read :value [1]}
        """;
    assertThat(apply("1e6fade6", "released.additions.SetCheck", history))
        .isEqualTo("[add, read, read]: valid, invalid");
  }

  @SuppressWarnings("unchecked")
  private static Map<String, String> judged(Long... numbers)
      throws ReflectiveOperationException, IOException {
    return (Map<String, String>) apply("checker", "released.checker.Judged", List.of(numbers));
  }

  @SuppressWarnings("unchecked")
  private static Object apply(String jar, String function, Object argument)
      throws ReflectiveOperationException, IOException {
    URL[] jars = {Jars.path(jar).toUri().toURL()};
    ClassLoader ours = ReleasedCheckerUserTest.class.getClassLoader();
    try (URLClassLoader loader = new URLClassLoader(jars, ours)) {
      Object user = loader.loadClass(function).getConstructor().newInstance();
      return ((Function<Object, Object>) user).apply(argument);
    }
  }
}
