package dev.assay.systems.zookeeper;

import static org.assertj.core.api.Assertions.assertThat;

import dev.assay.checker.history.Actor;
import dev.assay.checker.history.Entry;
import dev.assay.checker.history.EntryType;
import dev.assay.checker.verdict.Guarantee;
import dev.assay.core.spi.Violation;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class KnownCausesTest {
  @ParameterizedTest
  @CsvSource({
    "linearizable, read,  pause-leader, true,  .*ZOOKEEPER-1675.*",
    "linearizable, read,  pause-leader, false, ''",
    "linearizable, cas,   pause-leader, true,  ''",
    "linearizable, read,  kill-leader,  true,  ''",
    "recovers,     died,  power-loss,   true,  .*ZOOKEEPER-3056.*have a gap.*",
    "ephemerals,   list,  pause-leader, true,  A leader that wakes up.*",
    "ephemerals,   list,  kill-leader,  true,  ''",
    "survives,     died,  disk-error,   true,  A failed write.*",
    "recovers,     died,  kill,         true,  ''"
  })
  void aCauseIsNamedOnlyWhereItCanExplainTheViolation(
      String name, String f, String fault, boolean leaderChanged, String cause) {
    Entry evidence = Entry.line(0, EntryType.OK, new Actor.Client(0), f, 1L);
    Guarantee broken = Guarantee.invalid(name, "survives", "", List.of(), List.of(evidence));
    Violation violation = new Violation(broken, "3.9.5", Map.of(), 3, Set.of(fault), leaderChanged);
    assertThat(new ZooKeeperSystem().knownCause(violation)).matches(cause);
  }
}
