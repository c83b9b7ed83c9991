package dev.assay.systems.mysql;

import static org.assertj.core.api.Assertions.assertThat;

import dev.assay.core.system.Claims;
import java.sql.SQLException;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MySqlSystemTest {
  @ParameterizedTest
  @CsvSource({"repeatable-read, " + Claims.UNSTATED_MODEL, "read-committed, read-committed"})
  void onlyRepeatableReadLeavesTheModelToTheUser(String level, String model) {
    assertThat(new MySqlSystem().define(Map.of("isolation", level)).claims().transactions())
        .isEqualTo(model);
  }

  @ParameterizedTest
  @CsvSource({
    "ER_LOCK_DEADLOCK, 1213, 40001, true",
    "ER_CHECKREAD, 1020, HY000, true",
    "ER_TRANSACTION_ROLLBACK_DURING_COMMIT, 3101, 40000, true",
    "ER_ERROR_DURING_COMMIT, 1180, HY000, false",
    "ER_LOCK_WAIT_TIMEOUT, 1205, 40001, false",
    "ER_UNKNOWN_COM_ERROR, 1047, 08S01, false",
    "ER_QUERY_INTERRUPTED, 1317, 70100, false",
    "a lost connection, -1, 08000, false"
  })
  void onlyADocumentedRollbackOfTheWholeTransactionIsAConflict(
      String name, int code, String state, boolean conflict) {
    assertThat(new MySqlSystem().isConflict(new SQLException(name, state, code)))
        .isEqualTo(conflict);
  }
}
