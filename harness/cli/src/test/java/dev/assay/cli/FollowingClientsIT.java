package dev.assay.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.assay.cluster.linux.Program;
import dev.assay.cluster.process.Sandbox;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The faults of a client's link hit a program that dials the nodes' own addresses. */
@Tag("runs")
final class FollowingClientsIT {
  private static final String DESCRIPTION =
      """
      name: echo
      port: 7000
      command: exec python3 server.py
      client: {program: exec python3 client.py, follows: leader}
      claims: {lease: 300ms, failover: none, keeps-data: false}
      defaults: {workloads: [lock], nodes: 2, concurrency: 1}
      """;

  /** The description does not name the port 7001. */
  private static final String SERVER =
      """
      import socket, threading
      def echo(connection):
          while data := connection.recv(1):
              connection.send(data)
      def serve(listener):
          while True:
              threading.Thread(target=echo, args=listener.accept()[:1]).start()
      for port in 7001, 7000:
          threading.Thread(target=serve, args=[socket.create_server(("", port))]).start()
      """;

  /** The only client gets the lock whenever all nodes answer. */
  private static final String CLIENT =
      """
      import json, os, socket, sys
      print('{"operations":["acquire","alive","release"]}', flush=True)
      links = []
      for line in sys.stdin:
          op = json.loads(line)
          answer = {"id": op["id"], "type": "ok", "value": None}
          hosts = [each.split(":")[0] for each in os.environ["ASSAY_ADDRESSES"].split(",")]
          try:
              links = links or [socket.create_connection((host, 7001), 0.5) for host in hosts]
              for link in links:
                  link.send(b".")
                  link.recv(1)
          except OSError as e:
              links, answer = [], {**answer, "type": "fail", "error": type(e).__name__}
          print(json.dumps(answer), flush=True)
      """;

  @TempDir private Path folder;

  @Test
  @Tag("slow")
  void aProgramInNamespacesSeesALostReplyAndACut() throws Exception {
    assumeTrue(Sandbox.here().lack().isEmpty(), Sandbox.here().lack());
    assumeTrue(Program.isThere("python3"), "needs python3");
    Files.writeString(folder.resolve("assay.yaml"), DESCRIPTION);
    Files.writeString(folder.resolve("server.py"), SERVER);
    Files.writeString(folder.resolve("client.py"), CLIENT);
    Files.writeString(
        folder.resolve("faults"),
        "client-lost-reply 300 10 roles=holder\nclient-cut 800 2500 roles=holder\n");
    String line = "run --file assay.yaml --cluster namespace --schedule faults --seed 1";
    AssayProcess run = AssayProcess.run(folder, line.split(" "));
    assertThat(run.out() + run.err()).contains("2 proven (client-cut, client-lost-reply)");
    assertThat(folder.resolve("results/latest/history.jsonl"))
        .content()
        .containsSubsequence("ConnectionResetError", "client-cut", "TimeoutError")
        .doesNotContain("ConnectionRefusedError");
  }
}
