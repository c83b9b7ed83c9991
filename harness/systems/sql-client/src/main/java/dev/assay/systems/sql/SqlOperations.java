package dev.assay.systems.sql;

import dev.assay.plugin.NotDoneException;
import dev.assay.plugin.OperationClient;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The statements of each operation, on one connection. The caller ends the transaction. */
final class SqlOperations {
  static final String READ_ONLY = "the node is read-only";
  static final String NOT_PRIMARY = "not the primary";

  private static final String VALUES = "assay_values";
  private static final String LISTS = "assay_lists";
  private static final String SETS = "assay_sets";

  private final Connection connection;
  private final Dialect dialect;
  private final SqlOptions options;
  private final Map<Sql, PreparedStatement> prepared = new EnumMap<>(Sql.class);
  private boolean writable;
  private boolean wrote;

  /** A {@code refusal} rests on a read, and so holds only if the transaction commits. */
  record Result(@Nullable Object value, boolean wrote, String refusal) {}

  private enum Sql {
    READ(VALUES, "SELECT v FROM %s WHERE k = ?"),
    INSERT(VALUES, "INSERT INTO %s VALUES (?, ?)"),
    UPDATE(VALUES, "UPDATE %s SET v = ? WHERE k = ?"),
    WRITE(VALUES, "INSERT INTO %s VALUES (?, ?) %s v = ?"),
    DELETE(VALUES, "DELETE FROM %s WHERE k = ?"),
    CAS(VALUES, "UPDATE %s SET v = ? WHERE k = ? AND v = ?"),
    INCREASE(VALUES, "INSERT INTO %1$s VALUES (?, 1) %2$s v = %1$s.v + 1"),
    LIST(LISTS, "SELECT v FROM %s WHERE k = ?"),
    APPEND(LISTS, "INSERT INTO %1$s VALUES (?, ?) %2$s v = CONCAT(%1$s.v, ',', ?)"),
    ELEMENTS(SETS, "SELECT v FROM %s WHERE k = ?"),
    ADD(SETS, "INSERT INTO %s VALUES (?, ?)");

    private final String table;
    private final String template;

    Sql(String table, String template) {
      this.table = table;
      this.template = template;
    }
  }

  SqlOperations(Connection connection, Dialect dialect, SqlOptions options) {
    this.connection = connection;
    this.dialect = dialect;
    this.options = options;
  }

  /** Begins a transaction. After any exception, it must be rolled back. */
  Result perform(String f, String key, @Nullable Object value)
      throws SQLException, NotDoneException {
    writable = dialect.begin(connection, options);
    if (!writable && options.followsPrimary()) {
      throw new SQLException(NOT_PRIMARY);
    }
    wrote = false;
    Object result = null;
    List<?> list = value instanceof List<?> elements ? elements : List.of();
    Map<?, ?> fields = value instanceof Map<?, ?> map ? map : Map.of();
    switch (f) {
      case OperationClient.SET_UP -> createTables();
      case "read", "count" -> result = first(Sql.READ, key);
      case "write" -> change(Sql.WRITE, key, value, value);
      case "delete" -> change(Sql.DELETE, key);
      case "cas" -> change(Sql.CAS, list.getLast(), key, list.getFirst());
      case "increase" -> change(Sql.INCREASE, key);
      case "add" -> change(Sql.ADD, key, value);
      case "elements" -> result = rows(Sql.ELEMENTS, key);
      case "txn-lists", "txn-registers" -> result = steps(list, f.equals("txn-lists"));
      case "open" -> open(key, fields);
      case "transfer" -> transfer(key, fields);
      case "balances" -> result = balances(key, list);
      default -> throw new NotDoneException("the SQL client has no operation " + f);
    }
    return new Result(result, wrote, f.equals("cas") && !wrote ? NotDoneException.MISMATCH : "");
  }

  /** Changes a row that no operation reads, so that the commit has to be replicated. */
  void touch(String key) throws SQLException {
    change(Sql.INCREASE, key);
  }

  /** MySQL and MariaDB would let a privileged account write to a replica. */
  private void requireWritable() throws SQLException {
    if (!writable) {
      throw new SQLException(READ_ONLY);
    }
  }

  private void createTables() throws SQLException {
    requireWritable();
    String key = " (k VARCHAR(190) NOT NULL, ";
    List<String> tables =
        List.of(
            dialect.table(options, VALUES) + key + "v BIGINT, PRIMARY KEY (k))",
            dialect.table(options, LISTS) + key + "v TEXT, PRIMARY KEY (k))",
            dialect.table(options, SETS) + key + "v BIGINT NOT NULL, PRIMARY KEY (k, v))");
    try (Statement statement = connection.createStatement()) {
      for (String each : dialect.schema(options, tables)) {
        statement.execute(each);
      }
    }
  }

  private List<Object> steps(List<?> steps, boolean lists) throws SQLException {
    List<Object> done = new ArrayList<>();
    for (Object each : steps) {
      List<?> step = (List<?>) each;
      String key = String.valueOf(step.get(1));
      if ("r".equals(step.getFirst())) {
        Object read = first(lists ? Sql.LIST : Sql.READ, key);
        done.add(
            Arrays.<@Nullable Object>asList(
                "r", key, read instanceof String text ? List.of(text.split(",", -1)) : read));
      } else {
        Object value = lists ? String.valueOf(step.getLast()) : step.getLast();
        change(lists ? Sql.APPEND : Sql.WRITE, key, value, value);
        done.add(step);
      }
    }
    return done;
  }

  private void open(String bank, Map<?, ?> fields) throws SQLException, NotDoneException {
    try {
      for (Object account : (List<?>) Objects.requireNonNull(fields.get("accounts"))) {
        change(Sql.INSERT, bank + "-" + account, fields.get("balance"));
      }
    } catch (SQLException e) {
      if (dialect.isDuplicate(e)) {
        throw new NotDoneException("exists", true);
      }
      throw e;
    }
  }

  /** Writes the balances that it has computed, so that a lost update changes the total. */
  private void transfer(String bank, Map<?, ?> fields) throws SQLException, NotDoneException {
    String from = bank + "-" + fields.get("from");
    String to = bank + "-" + fields.get("to");
    long amount = (Long) Objects.requireNonNull(fields.get("amount"));
    if (!(first(Sql.READ, from) instanceof Long source)
        || !(first(Sql.READ, to) instanceof Long target)
        || source < amount) {
      throw new NotDoneException("insufficient", true);
    }
    // One order of the rows avoids deadlocks, which a server may take a second to notice.
    for (Map.Entry<String, Long> account :
        new TreeMap<>(Map.of(from, source - amount, to, target + amount)).entrySet()) {
      change(Sql.UPDATE, account.getValue(), account.getKey());
      if (fields.containsKey("doomed")) {
        throw new NotDoneException("doomed", true);
      }
    }
  }

  /** One statement per account, so that only the transaction makes them a snapshot. */
  private List<@Nullable Object> balances(String bank, List<?> accounts) throws SQLException {
    List<@Nullable Object> balances = new ArrayList<>();
    for (Object account : accounts) {
      balances.add(first(Sql.READ, bank + "-" + account));
    }
    return balances;
  }

  private @Nullable Object first(Sql sql, String key) throws SQLException {
    List<Object> rows = rows(sql, key);
    // Several rows for one primary key go to the checker, as a value that was never written.
    return rows.isEmpty() ? null : rows.size() == 1 ? rows.getFirst() : rows.toString();
  }

  private List<Object> rows(Sql sql, String key) throws SQLException {
    List<Object> values = new ArrayList<>();
    try (ResultSet rows = bound(sql, key).executeQuery()) {
      while (rows.next()) {
        values.add(rows.getObject(1));
      }
    }
    return values;
  }

  private void change(Sql sql, @Nullable Object... values) throws SQLException {
    requireWritable();
    wrote |= bound(sql, values).executeUpdate() > 0 || sql != Sql.CAS;
  }

  private PreparedStatement bound(Sql sql, @Nullable Object... values) throws SQLException {
    PreparedStatement statement = prepared.get(sql);
    if (statement == null) {
      statement =
          connection.prepareStatement(
              sql.template.formatted(dialect.table(options, sql.table), dialect.onConflict()));
      prepared.put(sql, statement);
    }
    for (int at = 0; at < values.length; at++) {
      statement.setObject(at + 1, values[at]);
    }
    return statement;
  }
}
