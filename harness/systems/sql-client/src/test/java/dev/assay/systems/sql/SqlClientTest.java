package dev.assay.systems.sql;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.assay.plugin.NotDoneException;
import dev.assay.plugin.OperationClient;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.SQLWarning;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** A write is reported as failed only if it cannot have been committed. */
class SqlClientTest {
  private final SQLException conflict = new SQLException("conflict", "40001");
  private final SQLException lost = new SQLException("connection lost", "08006");
  private final SQLException readOnly = new SQLException("read-only", "25006");
  private final List<String> calls = new CopyOnWriteArrayList<>();
  private final Map<String, SQLException> errors = new HashMap<>();
  private final SqlClient client =
      new SqlClient(
          fake(Dialect.class), SqlOptions.of(Map.of(), "u", "d"), Map.of("n1", "n1:1"), 1);
  private @Nullable SQLWarning warning;
  private int changedRows = 1;
  private boolean writable = true;

  @Test
  void anErrorBeforeTheCommitIsDefiniteAndEndsTheConnection() throws IOException {
    errors.put("executeUpdate", lost);
    assertThatThrownBy(this::write).isInstanceOf(NotDoneException.class);
    assertThat(calls).doesNotContain("commit");

    errors.clear();
    write();
    assertThat(calls).containsSubsequence("connect", "connect", "commit");
  }

  @Test
  void anErrorOfTheCommitIsIndefiniteAndNotRetried() {
    errors.put("commit", lost);
    assertThatThrownBy(this::write).isExactlyInstanceOf(IOException.class);
    assertThat(calls).containsOnlyOnce("executeUpdate", "commit");
  }

  @Test
  void aConflictAtTheCommitIsDefinite() {
    errors.put("commit", conflict);
    assertThatThrownBy(this::write)
        .isInstanceOf(NotDoneException.class)
        .hasMessage(NotDoneException.CONTENDED);
    assertThat(calls).endsWith("rollback");
  }

  @Test
  void aCommitWithAWarningIsIndefinite() {
    warning = new SQLWarning("not replicated", "01000");
    assertThatThrownBy(this::write)
        .isExactlyInstanceOf(IOException.class)
        .hasMessageContaining("not replicated");
  }

  @Test
  void aMismatchIsReportedOnlyIfItsReadCommits() {
    changedRows = 0;
    assertThatThrownBy(() -> client.call("cas", "k", List.of(1L, 2L)))
        .hasMessage(NotDoneException.MISMATCH);
    errors.put("commit", lost);
    assertThatThrownBy(() -> client.call("cas", "k", List.of(1L, 2L)))
        .isInstanceOf(NotDoneException.class)
        .hasMessageStartingWith("connection lost");
  }

  @Test
  void nothingIsWrittenOnceTheNodeIsReadOnly() throws IOException {
    write();
    writable = false;
    calls.clear();

    assertThatThrownBy(() -> client.call(OperationClient.SET_UP, "scope", "register"))
        .hasMessage(SqlOperations.NOT_PRIMARY);
    assertThatThrownBy(this::write)
        .isInstanceOf(NotDoneException.class)
        .hasMessage(SqlOperations.READ_ONLY);
    assertThat(calls).doesNotContain("schema", "executeUpdate");
  }

  @Test
  void aCommitThatAReadOnlyNodeRefusesIsDefinite() {
    errors.put("commit", readOnly);
    assertThatThrownBy(this::write)
        .isInstanceOf(NotDoneException.class)
        .hasMessage(SqlOperations.READ_ONLY);
  }

  @Test
  void aClientThatFollowsTheLeaderDoesNotReadFromADemotedNode() throws IOException {
    SqlOptions follows = SqlOptions.of(Map.of("follows", "leader"), "u", "d");
    SqlClient follower = new SqlClient(fake(Dialect.class), follows, Map.of("n1", "n1:1"), 1);
    var _ = follower.call("write", "k", 1L);
    writable = false;

    assertThatThrownBy(() -> follower.call("read", "k", null))
        .isInstanceOf(NotDoneException.class)
        .hasMessage(SqlOperations.NOT_PRIMARY);
  }

  private void write() throws IOException {
    var _ = client.call("write", "k", 1L);
  }

  private <T> T fake(Class<T> type) {
    return type.cast(
        Proxy.newProxyInstance(
            getClass().getClassLoader(),
            new Class<?>[] {type},
            (_, method, arguments) -> answer(method.getName(), arguments)));
  }

  private @Nullable Object answer(String method, Object[] arguments) throws SQLException {
    calls.add(method);
    SQLException error = method.equals("close") ? null : errors.get(method);
    if (error != null) {
      throw error;
    }
    return switch (method) {
      case "connect" -> fake(Connection.class);
      case "prepareStatement" -> fake(PreparedStatement.class);
      case "begin" -> writable;
      case "role" -> Dialect.Role.WRITABLE;
      case "isReadOnly" -> readOnly.equals(arguments[0]);
      case "executeUpdate" -> changedRows;
      case "getWarnings" -> warning;
      case "isConflict" -> conflict.equals(arguments[0]);
      default -> null;
    };
  }
}
