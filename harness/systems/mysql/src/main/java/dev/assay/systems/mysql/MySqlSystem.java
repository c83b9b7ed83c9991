package dev.assay.systems.mysql;

import dev.assay.core.plan.Role;
import dev.assay.core.system.Claims;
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
import java.util.stream.Stream;
import org.mariadb.jdbc.Driver;

/**
 * The dialect of MySQL and MariaDB. Most of their errors share one SQLSTATE, so the vendor code
 * decides.
 */
public final class MySqlSystem extends SqlSystem {
  /**
   * {@code ER_LOCK_DEADLOCK}, which is also Galera's failed certification; {@code ER_CHECKREAD}, a
   * write conflict under snapshot isolation; and {@code ER_TRANSACTION_ROLLBACK_DURING_COMMIT} of
   * Group Replication. {@code ER_ERROR_DURING_COMMIT} (1180) promises no rollback.
   */
  private static final Set<Integer> CONFLICTS = Set.of(1213, 1020, 3101);

  private static final int DUPLICATE_ENTRY = 1062;

  /** The variable is a number, or since MariaDB 12 a word. */
  private static final String IS_READ_ONLY = "CAST(@@global.read_only AS CHAR) NOT IN ('0', 'OFF')";

  /**
   * Fails on a read-only node, which then skips the rest of the request. The server itself exempts
   * privileged accounts from {@code read_only}, and after a check in a request of its own, a fault
   * could delay the write until the node has become a replica.
   */
  private static final String IF_WRITABLE =
      "SELECT (SELECT 1 UNION ALL SELECT 2 FROM DUAL WHERE " + IS_READ_ONLY + "); ";

  /** {@code ER_SUBQUERY_NO_1_ROW}, which only {@link #IF_WRITABLE} can cause. */
  private static final int NOT_WRITABLE = 1242;

  /**
   * Galera may roll a transaction back after one statement of a request, and still acknowledge the
   * commit that follows in that request (examples/servers/galera/README.md).
   */
  private volatile boolean galera;

  public MySqlSystem() {
    super("root", "assay");
  }

  @Override
  public String name() {
    return "mysql";
  }

  /** With one address and no high-availability mode, the driver never fails over. */
  @Override
  public Connection connect(String address, SqlOptions options, int connectMillis)
      throws SQLException {
    Properties properties = options.login();
    properties.setProperty("connectTimeout", Integer.toString(connectMillis));
    properties.setProperty("socketTimeout", Integer.toString(connectMillis));
    // The driver would require TLS, which a server under test seldom has.
    properties.setProperty("sslMode", "disable");
    properties.setProperty("transactionReplay", "false");
    properties.setProperty("permitRedirect", "false");
    properties.setProperty("allowLocalInfile", "false");
    properties.setProperty("allowPublicKeyRetrieval", "true");
    properties.setProperty("allowMultiQueries", "true");
    // Otherwise the driver changes the session's sql_mode.
    properties.setProperty("jdbcCompliantTruncation", "false");
    Connection connection =
        Objects.requireNonNull(new Driver().connect("jdbc:mariadb://" + address + "/", properties));
    try (Statement statement = connection.createStatement();
        ResultSet row = statement.executeQuery("SHOW GLOBAL VARIABLES LIKE 'wsrep_on'")) {
      if (row.next() && row.getString(2).equals("ON")) {
        galera = true;
      }
    } catch (SQLException e) {
      connection.close();
      throw e;
    }
    return connection;
  }

  /**
   * The level applies to the session's next transaction. Sending one request keeps a pooler from
   * giving that transaction to another client.
   */
  @Override
  public boolean begin(Connection connection, SqlOptions options) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      statement.execute(
          options.isolation().statement() + "; START TRANSACTION; SELECT " + IS_READ_ONLY);
      var _ = statement.getMoreResults();
      return statement.getMoreResults() && isFalse(statement.getResultSet());
    }
  }

  /**
   * MariaDB has snapshot isolation with {@code innodb_snapshot_isolation}. Without it, and in
   * MySQL, a write sees the latest row, which no model above read committed allows.
   */
  @Override
  public String repeatableRead() {
    return Claims.UNSTATED_MODEL;
  }

  private static boolean isFalse(ResultSet row) throws SQLException {
    return row.next() && !row.getBoolean(1);
  }

  @Override
  public void commit(Connection connection, boolean wrote) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      if (wrote && galera) {
        // A write that slips in after this check harms nothing, since every Galera node may write.
        statement.execute(IF_WRITABLE);
      }
      statement.execute(wrote && !galera ? IF_WRITABLE + "COMMIT" : "COMMIT");
    }
  }

  @Override
  public List<String> schema(SqlOptions options, List<String> tables) {
    return Stream.concat(
            Stream.of("CREATE DATABASE IF NOT EXISTS `" + options.database() + "`"),
            tables.stream().map(table -> "CREATE TABLE IF NOT EXISTS " + table + " ENGINE=InnoDB"))
        .map(IF_WRITABLE::concat)
        .toList();
  }

  @Override
  public String table(SqlOptions options, String name) {
    return "`" + options.database() + "`." + name;
  }

  @Override
  public String onConflict() {
    return "ON DUPLICATE KEY UPDATE";
  }

  @Override
  public boolean isConflict(SQLException error) {
    return CONFLICTS.contains(error.getErrorCode());
  }

  @Override
  public boolean isReadOnly(SQLException error) {
    return error.getErrorCode() == NOT_WRITABLE;
  }

  @Override
  public boolean isDuplicate(SQLException error) {
    return error.getErrorCode() == DUPLICATE_ENTRY;
  }

  @Override
  public Role role(Connection connection) throws SQLException {
    String galera = shown(connection, "SHOW STATUS LIKE 'wsrep_local_state_comment'");
    if (!galera.isEmpty() && !galera.equals("Synced")) {
      return Role.NOT_READY;
    }
    return shown(connection, "SHOW VARIABLES LIKE 'read_only'").equals("OFF")
        ? Role.WRITABLE
        : Role.READ_ONLY;
  }

  private static String shown(Connection connection, String query) throws SQLException {
    try (Statement statement = connection.createStatement();
        ResultSet row = statement.executeQuery(query)) {
      return row.next() ? row.getString(2) : "";
    }
  }
}
