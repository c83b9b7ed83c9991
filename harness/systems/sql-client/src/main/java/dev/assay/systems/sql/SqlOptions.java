package dev.assay.systems.sql;

import dev.assay.checker.KnownNames;
import dev.assay.core.run.Arguments;
import dev.assay.core.run.Secrets;
import dev.assay.core.spi.ClientSecurity;
import dev.assay.plugin.system.ProtocolSystem;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Properties;

/** The client's options (docs/reference/systems.md). */
public record SqlOptions(
    String user,
    String password,
    String database,
    Isolation isolation,
    boolean confirmsReads,
    boolean followsPrimary) {
  private static final List<String> KEYS =
      List.of(
          "user",
          "password",
          ProtocolSystem.PASSWORD_FILE,
          "database",
          "isolation",
          "confirm-reads",
          ProtocolSystem.FOLLOWS);

  /** The isolation levels of SQL. */
  public enum Isolation {
    READ_COMMITTED,
    READ_UNCOMMITTED,
    REPEATABLE_READ,
    SERIALIZABLE;

    private static Isolation of(String word) {
      List<String> words = Arrays.stream(values()).map(Isolation::word).toList();
      Arguments.refuse(!words.contains(word), KnownNames.unknown("isolation level", word, words));
      return values()[words.indexOf(word)];
    }

    String word() {
      return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** Sets the level of one transaction, and not of the session. */
    public String statement() {
      return "SET TRANSACTION ISOLATION LEVEL " + name().replace('_', ' ');
    }
  }

  /** Throws {@link IllegalArgumentException} for an unknown option or value. */
  static SqlOptions of(Map<String, String> given, String usualUser, String usualDatabase) {
    for (String key : given.keySet()) {
      Arguments.refuse(!KEYS.contains(key), KnownNames.unknown("option", key, KEYS));
    }
    String database = given.getOrDefault("database", usualDatabase);
    Arguments.refuse(
        !database.matches("\\w{1,63}"),
        "database must be letters, digits and underscores, not " + database);
    String confirms = given.getOrDefault("confirm-reads", "false");
    Arguments.refuse(
        !confirms.matches("true|false"), "confirm-reads must be true or false, not " + confirms);
    String follows = given.getOrDefault(ProtocolSystem.FOLLOWS, "node");
    Arguments.refuse(
        !follows.matches("node|leader"), "follows must be node or leader, not " + follows);
    return new SqlOptions(
        given.getOrDefault("user", usualUser),
        password(given),
        database,
        Isolation.of(given.getOrDefault("isolation", "serializable")),
        confirms.equals("true"),
        follows.equals("leader"));
  }

  private static String password(Map<String, String> given) {
    String password = given.getOrDefault("password", "");
    String file = given.getOrDefault(ProtocolSystem.PASSWORD_FILE, "");
    Arguments.refuse(
        !password.isEmpty() && !file.isEmpty(), "give either password or password-file");
    return file.isEmpty() ? password : Secrets.read(ProtocolSystem.PASSWORD_FILE, file);
  }

  /** The same options, with the user and password of {@code --connect} where it gives them. */
  SqlOptions with(ClientSecurity security) {
    return new SqlOptions(
        security.user().isEmpty() ? user : security.user(),
        security.password().isEmpty() ? password : security.password(),
        database,
        isolation,
        confirmsReads,
        followsPrimary);
  }

  SqlOptions onPrimary() {
    return new SqlOptions(user, password, database, isolation, confirmsReads, true);
  }

  /** The user and password, as JDBC drivers take them. */
  public Properties login() {
    Properties login = new Properties();
    login.setProperty("user", user);
    login.setProperty("password", password);
    return login;
  }

  /** Omits the password. */
  @Override
  public String toString() {
    return "%s on %s, %s".formatted(user, database, isolation.word());
  }
}
