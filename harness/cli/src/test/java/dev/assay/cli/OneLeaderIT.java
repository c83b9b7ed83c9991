package dev.assay.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.assay.cluster.linux.Program;
import dev.assay.engine.backend.Backends;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Applications that hold a lease of another group, and report a role but no term. */
@Tag("runs")
@Execution(ExecutionMode.CONCURRENT)
final class OneLeaderIT {
  private static final String LEASES =
      """
      import socket, time
      server, holder, end = socket.create_server(("", 7001)), None, 0
      while True:
          with server.accept()[0] as link:
              name = link.recv(9)
              if name and (name == holder or time.monotonic() > end):
                  holder, end = name, time.monotonic() + 1
                  link.sendall(b"!")
      """;

  /** {@code stays} leads for 7 s beyond its lease; {@code quits} gives up after one refusal. */
  private static final String APPLICATION =
      """
      import socket, sys, threading, time, uuid
      name, leases, bug = sys.argv[1:]
      until = 0

      def campaign():
          global until
          while bug != "quits" or not until or time.monotonic() < until:
              asked = time.monotonic()
              with socket.create_connection((leases, 7001)) as link:
                  link.sendall(name.encode())
                  if link.recv(1):
                      until = asked + (8 if bug == "stays" else 1)
                  elif bug == "quits":
                      return
              time.sleep(0.23)

      def serve(link):
          while link.recv(1):
              link.sendall(f"{time.monotonic() < until} {uuid.uuid4()}\\n".encode())

      threading.Thread(target=campaign).start()
      server = socket.create_server(("", 7000))
      while True:
          threading.Thread(target=serve, args=server.accept()[:1]).start()
      """;

  private static final String CLIENT =
      """
      import json, os, socket, sys
      print('{"operations":["generate","leads"]}', flush=True)
      for line in sys.stdin:
          op = json.loads(line)
          try:
              with socket.create_connection(os.environ["ASSAY_ADDRESS"].split(":"), 1) as link:
                  link.sendall(b"?")
                  leads, unique = link.makefile().readline().split()
              out = {"type": "ok", "value": leads == "True" if op["f"] == "leads" else unique}
          except (OSError, ValueError) as error:
              out = {"type": "fail", "error": str(error)}
          print(json.dumps({"id": op["id"], **out}), flush=True)
      """;

  @TempDir private Path folder;

  @BeforeAll
  static void needsVirtualTime() {
    assumeTrue(Backends.VIRTUAL.unavailable().isEmpty(), Backends.VIRTUAL.unavailable());
    assumeTrue(Program.isThere("python3"), "python3 is not installed");
  }

  private String pauseTheLeader(String bug, int code) throws IOException, InterruptedException {
    Files.writeString(folder.resolve("leases.py"), LEASES);
    Files.writeString(folder.resolve("app.py"), APPLICATION);
    Files.writeString(folder.resolve("client.py"), CLIENT);
    Files.writeString(folder.resolve("pause"), "pause 500 2000 roles=leader\nmillis=10000\n");
    Files.writeString(
        folder.resolve("assay.yaml"),
        """
        name: app
        port: 7000
        command: exec python3 app.py {{name}} {{leases.hosts}} %s
        groups: {leases: {nodes: 1, port: 7001, command: exec python3 leases.py}}
        client: {program: exec python3 client.py}
        claims: {failover: none, recovery: 3s, lease: 1s, loss-noticed-within: 1s,
          invariants: {one-leader: true}}
        """
            .formatted(bug));
    return assay(
        code, "run assay.yaml --cluster virtual --nodes 2 --schedule pause --rate 5 --seed 1");
  }

  private String assay(int code, String words) throws IOException, InterruptedException {
    AssayProcess run = AssayProcess.run(folder, words.split(" ", -1));
    assertThat(run.exitCode()).as(run.out() + run.err()).isEqualTo(code);
    return run.out();
  }

  @Test
  @Tag("slow")
  void aLeaderThatStepsDownAfterItsPauseIsValid() throws Exception {
    assertThat(pauseTheLeader("none", 0))
        .containsPattern("invariants +valid")
        .doesNotContain("Not tested: at most");
  }

  @Test
  @Tag("slow")
  void aLeaderThatOutstaysItsLeaseIsFoundAlthoughTheRunEndsWell() throws Exception {
    String violation = "n1 and n2 both lead from \\d\\.\\d s to \\d\\.\\d s";
    assertThat(pauseTheLeader("stays", 1))
        .containsPattern(violation)
        .containsPattern("recovers +valid");
    Path run = folder.resolve("results/latest").toRealPath();
    assertThat(run.resolve("report.html")).content().contains("reports that it leads");
    assertThat(assay(1, "check " + run)).containsPattern(violation);
  }

  @Test
  @Tag("slow")
  void aClusterWithoutALeaderDoesNotRecover() throws Exception {
    assertThat(pauseTheLeader("quits", 1)).contains("was healed: no node leads.");
  }
}
