package dev.assay.systems.sql;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;

/**
 * What differs between SQL servers. Behind a transaction pooler, each transaction may run in
 * another session, which other programs share. So no method may set or rely on a session's state.
 */
public interface Dialect {
  /**
   * Opens one connection to one {@code host:port}, which never reconnects or repeats a statement.
   */
  Connection connect(String address, SqlOptions options, int connectMillis) throws SQLException;

  /** Starts a transaction at the options' isolation level. Returns whether the node is writable. */
  boolean begin(Connection connection, SqlOptions options) throws SQLException;

  /** The consistency model that the vendor guarantees at the level REPEATABLE READ. */
  String repeatableRead();

  /** Commits. If the transaction {@code wrote}, a node that has become read-only must refuse. */
  void commit(Connection connection, boolean wrote) throws SQLException;

  /**
   * The statements that create these tables, each given as its name and columns, unless they exist.
   * A read-only node must refuse each of them.
   */
  List<String> schema(SqlOptions options, List<String> tables);

  /** A table's name in statements. */
  String table(SqlOptions options, String name);

  /** The clause that turns an insert of an existing key {@code k} into the assignment after it. */
  String onConflict();

  /** Whether the vendor documents this error as a rollback due to another transaction. */
  boolean isConflict(SQLException error);

  /** Whether the node refused a statement, and rolls back, because it is read-only. */
  boolean isReadOnly(SQLException error);

  /** Whether an insert met an existing key. */
  boolean isDuplicate(SQLException error);

  Role role(Connection connection) throws SQLException;

  /** What a node says that it can do. */
  enum Role {
    WRITABLE,
    READ_ONLY,
    NOT_READY
  }
}
