package dev.assay.cli;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The SQL clients leave a user's running servers as they found them, apart from their tables. */
@Tag("release")
final class SqlEndpointsIT {
  private static final String PASSWORD = "swordfish-4711";
  private static final String POSITION = "SELECT @@gtid_binlog_pos";

  @TempDir private Path folder;
  @TempDir private Path data;
  private SqlServers servers;

  @BeforeEach
  void prepare() throws IOException {
    servers = new SqlServers(data);
    Files.writeString(data.resolve("password"), PASSWORD + "\n");
  }

  @AfterEach
  void stop() throws InterruptedException {
    servers.stop();
  }

  @Test
  void rootWritesNothingToAReadOnlyReplica() throws Exception {
    int primary = servers.mariadb();
    int replica = servers.replicaOf(primary);
    String run = "--system mysql --endpoints 127.0.0.1:%d,127.0.0.1:%d".formatted(replica, primary);

    assay(0, run + " --workload list-append");
    assertThat(folder.resolve("results/latest/history.jsonl"))
        .content()
        .contains("the node is read-only");
    assay(0, run + " --workload register --set follows=leader --set isolation=read-committed");

    assertThat(servers.mariadb(replica, POSITION)).as("the replica's own writes").isEmpty();
    String wait = "SELECT MASTER_GTID_WAIT('%s', 30)".formatted(servers.mariadb(primary, POSITION));
    assertThat(servers.mariadb(replica, wait)).as("the replica catches up").isEqualTo("0");
  }

  @Test
  void aCommitThatArrivesAfterTheNodeBecameReadOnlyIsRefused() throws Exception {
    int server = servers.mariadb();
    FutureTask<String> demotion =
        new FutureTask<>(() -> servers.mariadb(server, "SET GLOBAL read_only = 1; " + POSITION));
    try (ServerSocket relay = new ServerSocket(0, 50, InetAddress.ofLiteral("127.0.0.1"))) {
      inBackground(() -> relay(relay, server, demotion));

      var _ = run("--system mysql --concurrency 1 --endpoints 127.0.0.1:" + relay.getLocalPort());
    }

    assertThat(servers.mariadb(server, POSITION)).isEqualTo(demotion.get(1, TimeUnit.SECONDS));
  }

  @Test
  void aLoginComesFromConnectAndAWrongOneEndsTheRunAtOnce() throws Exception {
    int server = servers.mariadb();
    var _ =
        servers.mariadb(
            server,
            "GRANT ALL ON own.* TO tester@localhost IDENTIFIED BY '%s'".formatted(PASSWORD));
    String run = "--system mysql --set database=own --endpoints 127.0.0.1:" + server;
    String login = " --connect user=tester --connect password-file=" + data.resolve("password");

    assertThat(assay(75, run + " --set user=tester")).contains("Access denied");
    assertThat(assay(64, run + login + " --connect tls=true")).contains("supports no TLS");
    assay(0, run + login);
    SecretsIT.assertNowhereIn(folder, PASSWORD);
  }

  @Test
  void aPooledSessionKeepsItsStateAndEachTransactionHasItsLevel() throws Exception {
    // With one connection in the pool, psql gets the session that the clients have used.
    int pooler = servers.pgbouncer(servers.postgres(), 1, PASSWORD);
    String state =
        "SELECT name, setting FROM pg_settings UNION ALL"
            + " SELECT name, statement FROM pg_prepared_statements ORDER BY 1";
    String run = "--system postgres --workload set --endpoints 127.0.0.1:" + pooler;
    assertThat(assay(75, run + " --set password=wrong")).contains("authentication failed");
    var _ =
        servers.psql(
            pooler,
            PASSWORD,
            "CREATE TABLE assay_sets (k TEXT, v BIGINT, PRIMARY KEY (k, v),"
                + " level TEXT DEFAULT current_setting('transaction_isolation'))");
    String before = servers.psql(pooler, PASSWORD, state);

    assay(0, run + " --set password=" + PASSWORD);

    assertThat(servers.psql(pooler, PASSWORD, state)).isEqualTo(before);
    assertThat(servers.psql(pooler, PASSWORD, "SELECT DISTINCT level FROM assay_sets"))
        .isEqualTo("serializable");
    SecretsIT.assertNowhereIn(folder, PASSWORD);
  }

  private AssayProcess run(String options) throws IOException, InterruptedException {
    return AssayProcess.run(
        folder, ("run --faults none --time-limit 4s --rate 50 --seed 1 " + options).split(" "));
  }

  private String assay(int exitCode, String options) throws IOException, InterruptedException {
    AssayProcess run = run(options);
    assertThat(run.exitCode()).as(run.out() + run.err()).isEqualTo(exitCode);
    return run.out() + run.err();
  }

  /** Passes connections on until the socket is closed. */
  private static Void relay(ServerSocket relay, int port, Runnable beforeCommit)
      throws IOException {
    while (true) {
      Socket client = relay.accept();
      Socket server = new Socket(relay.getInetAddress(), port);
      inBackground(() -> server.getInputStream().transferTo(client.getOutputStream()));
      inBackground(() -> requests(client, server, beforeCommit));
    }
  }

  /** Holds back each commit that follows an insert until {@code beforeCommit} has run. */
  private static Void requests(Socket client, Socket server, Runnable beforeCommit)
      throws IOException {
    try (client;
        server) {
      byte[] bytes = new byte[1 << 16];
      boolean inserted = false;
      for (int count; (count = client.getInputStream().read(bytes)) > 0; ) {
        String request = new String(bytes, 0, count, ISO_8859_1);
        inserted |= request.contains("INSERT");
        if (inserted && request.endsWith("COMMIT")) {
          beforeCommit.run();
        }
        server.getOutputStream().write(bytes, 0, count);
      }
    }
    return null;
  }

  /** The task ends with an exception when its socket is closed. */
  private static void inBackground(Callable<?> task) {
    Thread.startVirtualThread(new FutureTask<>(task));
  }
}
