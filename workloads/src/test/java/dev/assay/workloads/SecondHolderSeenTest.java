package dev.assay.workloads;

import static org.assertj.core.api.Assertions.assertThat;

import dev.assay.checker.history.Actor;
import dev.assay.checker.history.Entry;
import dev.assay.checker.history.EntryType;
import java.util.Map;
import org.junit.jupiter.api.Test;

class SecondHolderSeenTest {
  private final SecondHolderSeen showing = new SecondHolderSeen("alive", "token");

  private void completed(EntryType type, String f, String key, long token) {
    Map<String, Object> value = Map.of("token", token, "item", 7L);
    showing.completed(
        Entry.line(0, type, new Actor.Client(1), f, value).withTime(0).withOp(0).withKey(key));
  }

  @Test
  void workUnderTwoTokensOfOneLockShowsASecondHolder() {
    completed(EntryType.OK, "alive", "l0", 5);
    completed(EntryType.OK, "alive", "l0", 5);
    completed(EntryType.OK, "alive", "l1", 6);
    completed(EntryType.INFO, "alive", "l0", 7);
    completed(EntryType.OK, "acquire", "l0", 8);
    assertThat(showing.enough()).isFalse();
    completed(EntryType.OK, "alive", "l0", 8);
    assertThat(showing.enough()).isTrue();
  }
}
