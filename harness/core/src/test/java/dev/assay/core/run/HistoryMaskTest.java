package dev.assay.core.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.assay.checker.history.Actor;
import dev.assay.checker.history.Entry;
import dev.assay.checker.history.EntryJson;
import dev.assay.checker.history.EntryType;
import dev.assay.checker.history.Events;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class HistoryMaskTest {
  private static Entry masked(Entry entry, String... secrets) {
    return new HistoryMask(SecretMask.of(List.of(secrets))).masked(entry);
  }

  private static Entry completion(EntryType type, Object value) {
    return Entry.line(0, type, new Actor.Client(0), "read", value);
  }

  private static Entry event(String f, Map<String, Object> fields) {
    return Entry.line(0, EntryType.EVENT, new Actor.Node("n1"), f, fields);
  }

  @ParameterizedTest
  @ValueSource(strings = {"1", "ok", "expired", "member", "done", "status", "n1"})
  void aWeakPasswordChangesNothingThatIsChecked(String password) {
    List<Entry> entries =
        List.of(
            completion(EntryType.OK, List.of("ok", "1", "expired", 1)),
            completion(EntryType.FAIL, 1).withError("expired"),
            completion(EntryType.FAIL, 1).withError("the member is gone"),
            completion(EntryType.FAIL, 1).withError(Events.NOT_DONE + "refused"),
            event(Events.STATE, Map.of("term", "1", "leader", "n1", "health", "ok")));
    assertThat(entries).allSatisfy(entry -> assertThat(masked(entry, password)).isEqualTo(entry));
  }

  @Test
  void anExitStatusIsNoPassword() {
    Entry death = event(Events.DIED, Map.of("cause", "exit status 1", "message", "bad pin 1"));
    assertThat(Events.fields(masked(death, "1")))
        .isEqualTo(Map.of("cause", "exit status 1", "message", "bad pin REDACTED"));
  }

  @Test
  void quotedTextLosesEverySecret() {
    List<Entry> entries =
        List.of(
            completion(EntryType.INFO, 1).withError("wrong password swordfish"),
            completion(EntryType.FAIL, 1).withError(Events.NOT_DONE + "swordfish"),
            event(Events.DIED, Map.of("cause", "swordfish", "stack", List.of("login swordfish"))),
            event("assertion", Map.of("message", "swordfish", "details", "{\"a\":\"swordfish\"}")),
            event("kill", Map.of("proof", "swordfish", "nodes", Map.of("n1", "said swordfish"))));
    assertThat(entries)
        .allSatisfy(entry ->
            assertThat(EntryJson.toLine(masked(entry, "swordfish"))).doesNotContain("swordfish"));
  }

  @Test
  void valuesThatAreSecretsRemainDifferent() {
    Object both =
        masked(completion(EntryType.OK, List.of("key-0001", "key-0002")), "key-0001", "key-0002")
            .value();
    assertThat((List<?>) both).doesNotHaveDuplicates().asString().doesNotContain("key-");
  }
}
