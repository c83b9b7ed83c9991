package dev.assay.systems.postgres;

import static org.assertj.core.api.Assertions.assertThat;

import java.sql.SQLException;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.postgresql.util.PSQLException;
import org.postgresql.util.PSQLState;

class PostgresSystemTest {
  private final PostgresSystem dialect = new PostgresSystem();

  @Test
  void repeatableReadIsCheckedAsSnapshotIsolation() {
    assertThat(dialect.define(Map.of("isolation", "repeatable-read")).claims().transactions())
        .isEqualTo("snapshot-isolation");
  }

  @Test
  void ofAllStatesThatTheDriverNamesOnlyTwoAreConflicts() {
    assertThat(
            Stream.of(PSQLState.values())
                .filter(state -> dialect.isConflict(new PSQLException("", state))))
        .containsExactlyInAnyOrder(PSQLState.SERIALIZATION_FAILURE, PSQLState.DEADLOCK_DETECTED);
  }

  @Test
  void anUnknownCompletionAShutdownAndAMissingStateAreNoConflicts() {
    assertThat(
            Stream.of(
                new SQLException("", "40003"), new SQLException("", "57P01"), new SQLException()))
        .noneMatch(dialect::isConflict);
  }
}
