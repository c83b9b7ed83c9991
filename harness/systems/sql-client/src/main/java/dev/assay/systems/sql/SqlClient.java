package dev.assay.systems.sql;

import dev.assay.plugin.NotDoneException;
import dev.assay.plugin.OperationClient;
import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLWarning;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Runs each operation as one explicit transaction, and decides its outcome. Any error before the
 * commit is definite, since the commit is then never sent. An error of the commit is definite only
 * if it is a documented conflict, or if the node has become read-only.
 */
final class SqlClient implements OperationClient {
  private static final int CONNECT_MILLIS = 1_000;

  /** Below the runner's limit for an operation. */
  private static final int STATEMENT_MILLIS = 3_500;

  private final Dialect dialect;
  private final SqlOptions options;
  private final Map<String, String> candidates;
  private final int number;
  private volatile @Nullable Session session;
  private volatile boolean closed;
  private String node = "";

  private record Session(Connection connection, SqlOperations operations) {}

  /**
   * Uses the first of the {@code candidates}, addresses by node, or the first writable one if it
   * follows the primary. No other client has this number.
   */
  SqlClient(Dialect dialect, SqlOptions options, Map<String, String> candidates, int number) {
    this.dialect = dialect;
    this.options = options;
    this.candidates = candidates;
    this.number = number;
  }

  @Override
  public @Nullable Object call(String f, String key, @Nullable Object value) throws IOException {
    try {
      return transact(f, key, value);
    } catch (NotDoneException refused) {
      if (!f.equals(SET_UP) || !SqlOperations.READ_ONLY.equals(refused.getMessage())) {
        throw refused;
      }
    }
    // A replica gets the tables from its primary.
    try (SqlClient primary = new SqlClient(dialect, options.onPrimary(), candidates, number)) {
      return primary.transact(f, key, value);
    }
  }

  private @Nullable Object transact(String f, String key, @Nullable Object value)
      throws IOException {
    Session open = connected();
    SqlOperations.Result result;
    try {
      result = open.operations().perform(f, key, value);
      if (!result.wrote() && options.confirmsReads()) {
        open.operations().touch("client-" + number);
      }
    } catch (SQLException e) {
      throw aborted(open, e);
    } catch (NotDoneException refused) {
      rollBack(open);
      throw refused;
    }
    commit(open, result.wrote());
    if (!result.refusal().isEmpty()) {
      throw new NotDoneException(result.refusal(), true);
    }
    return result.value();
  }

  private void commit(Session open, boolean wrote) throws IOException {
    try {
      open.connection().clearWarnings();
      dialect.commit(open.connection(), wrote || options.confirmsReads());
      // PostgreSQL only warns if it has stopped waiting for a synchronous standby.
      SQLWarning warning = open.connection().getWarnings();
      if (warning != null && !"00000".equals(warning.getSQLState())) {
        throw new SQLException("the commit warned: " + warning.getMessage(), "01000", warning);
      }
    } catch (SQLException e) {
      if (!wrote || dialect.isConflict(e) || dialect.isReadOnly(e)) {
        throw aborted(open, e);
      }
      disconnect();
      throw new IOException("during the commit: " + describe(e), e);
    }
  }

  private NotDoneException aborted(Session open, SQLException error) {
    if (dialect.isConflict(error)) {
      rollBack(open);
      return new NotDoneException(NotDoneException.CONTENDED);
    }
    disconnect();
    return new NotDoneException(
        dialect.isReadOnly(error) ? SqlOperations.READ_ONLY : describe(error), false);
  }

  private void rollBack(Session open) {
    try {
      open.connection().rollback();
    } catch (SQLException _) {
      disconnect();
    }
  }

  private Session connected() throws NotDoneException {
    Session open = session;
    if (open != null) {
      return open;
    }
    node = "";
    List<String> errors = new ArrayList<>();
    for (Map.Entry<String, String> candidate : candidates.entrySet()) {
      try {
        open = connect(candidate.getValue());
        node = candidate.getKey();
        return open;
      } catch (SQLException e) {
        disconnect();
        errors.add(candidate.getKey() + ": " + describe(e));
      }
      if (!options.followsPrimary()) {
        break;
      }
    }
    throw new NotDoneException(String.join("; ", errors), false);
  }

  private Session connect(String address) throws SQLException {
    Connection connection = dialect.connect(address, options, CONNECT_MILLIS);
    Session open = new Session(connection, new SqlOperations(connection, dialect, options));
    session = open;
    connection.setNetworkTimeout(Runnable::run, STATEMENT_MILLIS);
    if (closed || (options.followsPrimary() && dialect.role(connection) != Dialect.Role.WRITABLE)) {
      throw new SQLException(closed ? "the client was closed" : SqlOperations.NOT_PRIMARY);
    }
    return open;
  }

  @Override
  public String answeredBy() {
    return options.followsPrimary() ? node : "";
  }

  private void disconnect() {
    Session open = session;
    session = null;
    discard(open == null ? null : open.connection());
  }

  /** Closes a connection in the background, since that may block. */
  static void discard(@Nullable Connection connection) {
    if (connection != null) {
      Thread.startVirtualThread(() -> {
        try {
          connection.close();
        } catch (SQLException _) {
          // It is broken already, and the server rolls its transaction back.
        }
      });
    }
  }

  /** One line without a connection's number, so that equal errors are counted together. */
  static String describe(SQLException error) {
    String text =
        String.valueOf(error.getMessage())
            .lines()
            .findFirst()
            .orElse("")
            .replaceFirst("^\\(conn=-?\\d+\\) ", "");
    String code = error.getErrorCode() > 0 ? ", error " + error.getErrorCode() : "";
    return error.getSQLState() == null
        ? text
        : "%s (SQLSTATE %s%s)".formatted(text, error.getSQLState(), code);
  }

  @Override
  public void close() {
    closed = true;
    disconnect();
  }
}
