package dev.assay.systems.postgres;

import dev.assay.systems.sql.SqlOptions;
import dev.assay.systems.sql.SqlSystem;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Objects;
import java.util.Properties;
import java.util.Set;
import org.postgresql.Driver;

/** PostgreSQL's dialect. The codes are those of appendix A of its manual. */
public final class PostgresSystem extends SqlSystem {
  /**
   * {@code serialization_failure} and {@code deadlock_detected}. The rest of class 40 is left out:
   * 40003 means that the outcome is unknown.
   */
  private static final Set<String> CONFLICTS = Set.of("40001", "40P01");

  private static final String UNIQUE_VIOLATION = "23505";
  private static final String READ_ONLY_TRANSACTION = "25006";

  public PostgresSystem() {
    super("postgres", "postgres");
  }

  @Override
  public String name() {
    return "postgres";
  }

  @Override
  public Connection connect(String address, SqlOptions options, int connectMillis)
      throws SQLException {
    Properties properties = options.login();
    String seconds = Integer.toString(Math.ceilDiv(connectMillis, 1_000));
    properties.setProperty("connectTimeout", seconds);
    properties.setProperty("socketTimeout", seconds);
    properties.setProperty("sslmode", "disable");
    properties.setProperty("gssEncMode", "disable");
    properties.setProperty("autosave", "never");
    // Both keep state out of the session: no named statements, and no SET application_name.
    properties.setProperty("prepareThreshold", "0");
    properties.setProperty("assumeMinServerVersion", "9.0");
    return Objects.requireNonNull(
        new Driver()
            .connect("jdbc:postgresql://" + address + "/" + options.database(), properties));
  }

  /** The driver sends {@code BEGIN} and both statements in one round trip. */
  @Override
  public boolean begin(Connection connection, SqlOptions options) throws SQLException {
    connection.setAutoCommit(false);
    try (Statement statement = connection.createStatement()) {
      statement.execute(options.isolation().statement() + "; SHOW transaction_read_only");
      return statement.getMoreResults() && isOff(statement.getResultSet());
    }
  }

  /** Section 13.2.2 of the manual. */
  @Override
  public String repeatableRead() {
    return "snapshot-isolation";
  }

  /** A standby refuses writes from every account. */
  @Override
  public void commit(Connection connection, boolean wrote) throws SQLException {
    connection.commit();
  }

  @Override
  public List<String> schema(SqlOptions options, List<String> tables) {
    return tables.stream().map(table -> "CREATE TABLE IF NOT EXISTS " + table).toList();
  }

  @Override
  public String table(SqlOptions options, String name) {
    return name;
  }

  @Override
  public String onConflict() {
    return "ON CONFLICT (k) DO UPDATE SET";
  }

  @Override
  public boolean isConflict(SQLException error) {
    return CONFLICTS.contains(String.valueOf(error.getSQLState()));
  }

  @Override
  public boolean isReadOnly(SQLException error) {
    return READ_ONLY_TRANSACTION.equals(error.getSQLState());
  }

  @Override
  public boolean isDuplicate(SQLException error) {
    return UNIQUE_VIOLATION.equals(error.getSQLState());
  }

  @Override
  public Role role(Connection connection) throws SQLException {
    try (Statement statement = connection.createStatement();
        ResultSet row = statement.executeQuery("SHOW transaction_read_only")) {
      return isOff(row) ? Role.WRITABLE : Role.READ_ONLY;
    }
  }

  private static boolean isOff(ResultSet row) throws SQLException {
    return row.next() && row.getString(1).equals("off");
  }
}
