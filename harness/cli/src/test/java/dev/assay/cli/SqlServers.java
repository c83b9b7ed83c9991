package dev.assay.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.assay.cluster.linux.Program;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Starts MariaDB, PostgreSQL and PgBouncer on free ports, with their files in one folder. */
final class SqlServers {
  private static final String USER = System.getProperty("user.name");

  /** PostgreSQL and PgBouncer refuse to run as root. */
  private static final String UNPRIVILEGED =
      USER.equals("root") ? "setpriv --reuid postgres --regid postgres --clear-groups " : "";

  private final Path folder;
  private final List<Process> started = new ArrayList<>();

  SqlServers(Path folder) {
    this.folder = folder;
  }

  /** Starts a server with a binary log, whose {@code root} has no password; returns its port. */
  int mariadb() throws IOException, InterruptedException {
    assumeTrue(Program.isThere("mariadb-install-db"), "MariaDB is not installed");
    int port = AssayProcess.freePort();
    String common = " --no-defaults --datadir=$PWD/db --innodb-log-file-size=8M --tmpdir=$PWD";
    start(
        port,
        ("mariadb-install-db%1$s --auth-root-authentication-method=normal --skip-test-db && exec"
                + " mariadbd%1$s -u %2$s --bind-address=127.0.0.1 --port=%3$d --socket=s"
                + " --server-id=%3$d --log-bin=bin")
            .formatted(common, USER, port));
    return port;
  }

  /** Starts a read-only replica; returns its port. */
  int replicaOf(int primary) throws IOException, InterruptedException {
    int port = mariadb();
    var _ =
        mariadb(
            port,
            ("SET GLOBAL read_only = 1; CHANGE MASTER TO master_host = '127.0.0.1', master_port ="
                    + " %d, master_user = 'root', master_use_gtid = slave_pos; START SLAVE")
                .formatted(primary));
    return port;
  }

  String mariadb(int port, String sql) throws IOException, InterruptedException {
    return output("mariadb --no-defaults -u root -h 127.0.0.1 -N -P " + port + " -e", sql);
  }

  /** Starts a server that trusts every user; returns its port. */
  int postgres() throws IOException, InterruptedException {
    assumeTrue(Program.isThere("pg_ctlcluster"), "PostgreSQL is not installed");
    int port = AssayProcess.freePort();
    start(
        port,
        ("PATH=$(pg_config --bindir):$PATH; %1$sinitdb -N -D db -U postgres -A trust && exec"
                + " %1$spostgres -D db -h 127.0.0.1 -p %2$d -k '' -c deadlock_timeout=20ms")
            .formatted(UNPRIVILEGED, port));
    return port;
  }

  /** Starts a transaction pooler that asks {@code postgres} for a password; returns its port. */
  int pgbouncer(int server, int connections, String password)
      throws IOException, InterruptedException {
    assumeTrue(Program.isThere("pgbouncer"), "PgBouncer is not installed");
    int port = AssayProcess.freePort();
    Path users = Files.writeString(folder.resolve("users"), "\"postgres\" \"" + password + "\"\n");
    Path file =
        Files.writeString(
            folder.resolve("pgbouncer.ini"),
            """
            [databases]
            postgres = host=127.0.0.1 port=%d
            [pgbouncer]
            listen_addr = 127.0.0.1
            listen_port = %d
            unix_socket_dir =
            auth_type = md5
            auth_file = %s
            pool_mode = transaction
            default_pool_size = %d
            """
                .formatted(server, port, users, connections));
    start(port, "exec " + UNPRIVILEGED + "pgbouncer " + file);
    return port;
  }

  String psql(int port, String password, String sql) throws IOException, InterruptedException {
    return output(
        "PGPASSWORD=%s psql -X -At -h 127.0.0.1 -U postgres -p %d -c".formatted(password, port),
        sql);
  }

  private void start(int port, String script) throws IOException, InterruptedException {
    Path home = Files.createDirectory(folder.resolve("server-" + port));
    Files.setPosixFilePermissions(folder, PosixFilePermissions.fromString("rwxr-xr-x"));
    Files.setPosixFilePermissions(home, PosixFilePermissions.fromString("rwxrwxrwx"));
    started.add(AssayProcess.server(home, port, List.of("sh", "-c", script)));
  }

  private String output(String command, String sql) throws IOException, InterruptedException {
    Path file = Files.createTempFile(folder, "answer", "");
    Process client =
        new ProcessBuilder("sh", "-c", command + " \"$0\"", sql)
            .redirectErrorStream(true)
            .redirectOutput(file.toFile())
            .start();
    try {
      assertThat(client.waitFor(1, TimeUnit.MINUTES)).as(sql).isTrue();
    } finally {
      client.destroyForcibly();
    }
    assertThat(client.exitValue()).as(Files.readString(file)).isZero();
    return Files.readString(file).strip();
  }

  /** Stops the servers, each before the one that it is connected to. */
  void stop() throws InterruptedException {
    for (Process server : started.reversed()) {
      server.destroy();
      if (!server.waitFor(30, TimeUnit.SECONDS)) {
        server.destroyForcibly();
      }
    }
  }
}
