package dev.assay.systems.sql;

import dev.assay.core.run.Arguments;
import dev.assay.core.spi.Cluster.NodeStatus;
import dev.assay.core.spi.RunningCluster;
import dev.assay.core.spi.SystemUnderTest.NodePlan;
import dev.assay.core.system.SystemDefinition;
import dev.assay.plugin.OperationClient;
import dev.assay.plugin.system.ProtocolSystem;
import dev.assay.systems.sql.SqlOptions.Isolation;
import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/** A SQL server's clients and status. Nodes report roles only if the clients follow the primary. */
public abstract class SqlSystem extends ProtocolSystem implements Dialect {
  private static final int STATUS_MILLIS = 1_000;
  private static final int LOGIN_MILLIS = 5_000;

  /**
   * The SQLSTATEs for a wrong login, a missing password, an unknown database, and any refusal by
   * PgBouncer.
   */
  private static final String LOGIN_REFUSED = "28...|08004|3D000|08P01";

  private static final Executor WHEN_IDLE = CompletableFuture.delayedExecutor(3, TimeUnit.SECONDS);

  private final String usualUser;
  private final String usualDatabase;
  private final AtomicInteger opened = new AtomicInteger();

  /** The connections for status queries, by address. A new one can cost the server a process. */
  private final Map<String, Idle> idle = new ConcurrentHashMap<>();

  private volatile SqlOptions options;

  private record Idle(Connection connection, Object use) {}

  protected SqlSystem(String usualUser, String usualDatabase) {
    super("list-append", "rw-register", "bank", "set", "register", "counter");
    this.usualUser = usualUser;
    this.usualDatabase = usualDatabase;
    this.options = SqlOptions.of(Map.of(), usualUser, usualDatabase);
  }

  /** The other levels mean the same to all vendors, and name their models. */
  @Override
  public final SystemDefinition define(Map<String, String> settings) {
    options = SqlOptions.of(settings, usualUser, usualDatabase);
    Isolation level = options.isolation();
    return definition(level == Isolation.REPEATABLE_READ ? repeatableRead() : level.word());
  }

  /** Logs in to each node. Other errors are left to the set-up, as the node may be starting. */
  @Override
  protected final void logIn(RunningCluster cluster) throws IOException {
    Arguments.refuse(
        cluster.security().tls().isPresent(),
        "the system %s supports no TLS: give --connect only user and password-file"
            .formatted(name()));
    options = options.with(cluster.security());
    for (Map.Entry<String, String> node : addresses().entrySet()) {
      try {
        SqlClient.discard(connect(node.getValue(), options, LOGIN_MILLIS));
      } catch (SQLException e) {
        if (String.valueOf(e.getSQLState()).matches(LOGIN_REFUSED)) {
          throw cluster.refused(node.getKey(), new IOException(SqlClient.describe(e)));
        }
      }
    }
  }

  @Override
  public final boolean followsLeader() {
    return options.followsPrimary();
  }

  @Override
  public final boolean reportsLeader() {
    return options.followsPrimary();
  }

  @Override
  protected final OperationClient open(String node, String address) {
    // The own node comes first, so that a deposed primary keeps some clients.
    Map<String, String> candidates = new LinkedHashMap<>(Map.of(node, address));
    addresses().forEach(options.followsPrimary() ? candidates::put : candidates::putIfAbsent);
    return new SqlClient(this, options, candidates, opened.incrementAndGet());
  }

  @Override
  public final NodeStatus status(NodePlan plan) {
    return statusOf("127.0.0.1", plan.clientPort());
  }

  @Override
  public final NodeStatus statusOf(String host, int port) {
    String address = address(host, port);
    Idle kept = idle.remove(address);
    Connection connection = kept == null ? null : kept.connection();
    try {
      if (connection == null) {
        connection = connect(address, options, STATUS_MILLIS);
        connection.setNetworkTimeout(Runnable::run, STATUS_MILLIS);
      }
      Role role = role(connection);
      keep(address, connection);
      String led = role == Role.WRITABLE ? "leader" : "follower";
      return role == Role.NOT_READY
          ? new NodeStatus(true, "looking", -1, "not in sync with a quorum")
          : new NodeStatus(true, reportsLeader() ? led : "serving", -1, "");
    } catch (SQLException e) {
      SqlClient.discard(connection);
      return new NodeStatus(false, "", -1, SqlClient.describe(e));
    }
  }

  private void keep(String address, Connection connection) {
    Idle again = new Idle(connection, new Object());
    if (idle.putIfAbsent(address, again) != null) {
      SqlClient.discard(connection);
    }
    WHEN_IDLE.execute(() -> {
      if (idle.remove(address, again)) {
        SqlClient.discard(connection);
      }
    });
  }
}
