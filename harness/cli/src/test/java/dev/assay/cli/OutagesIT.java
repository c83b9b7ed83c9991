package dev.assay.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.assay.cluster.linux.Program;
import dev.assay.engine.backend.Backends;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Outages, the scorecard and its comparison, on a server whose outage is known. */
@Tag("runs")
@Execution(ExecutionMode.CONCURRENT)
final class OutagesIT {
  /** n3 has the data. Once it has lost n1, it drops all requests for the given time. */
  private static final String SERVER =
      """
      import json, select, socket, sys, time
      name, host, first, outage = sys.argv[1:]
      listener = socket.create_server((host, 7000))
      peers, data, link, down_until = [], {}, None, 0.0
      while True:
          if name == "n3" and link is None:
              try:
                  link = socket.create_connection((first, 7000), 0.1)
              except OSError:
                  pass
          for each in select.select([listener, *peers, *filter(None, [link])], [], [], 0.1)[0]:
              if each is listener:
                  peers.append(listener.accept()[0])
                  continue
              try:
                  line = each.recv(999)
              except OSError:
                  line = b""
              if each is link:
                  link, down_until = None, time.monotonic() + int(outage) / 1000
              elif not line:
                  peers.remove(each)
              elif time.monotonic() >= down_until:
                  request = json.loads(line)
                  if request["f"] == "write":
                      data[request["key"]] = request["value"]
                  each.sendall(json.dumps(data.get(request["key"])).encode())
      """;

  private static final String CLIENT =
      """
      import json, os, socket, sys
      server = None
      print(json.dumps({"operations": ["read", "write"]}), flush=True)
      for line in sys.stdin:
          host, port = os.environ["ASSAY_ADDRESSES"].split(",")[2].split(":")
          server = server or socket.create_connection((host, int(port)))
          server.sendall(line.encode())
          value = json.loads(server.recv(999))
          answer = {"id": json.loads(line)["id"], "type": "ok", "value": value}
          print(json.dumps(answer), flush=True)
      """;

  @TempDir private Path folder;

  @BeforeAll
  static void needsVirtualTime() {
    assumeTrue(Backends.VIRTUAL.unavailable().isEmpty(), Backends.VIRTUAL.unavailable());
  }

  private String assay(int code, String words) throws IOException, InterruptedException {
    AssayProcess ended = AssayProcess.run(folder, words.split(" ", -1));
    assertThat(ended.exitCode()).as(ended.out() + ended.err()).isEqualTo(code);
    return ended.out() + ended.err();
  }

  @Test
  void aKnownOutageIsMeasuredAlthoughEveryClientIsStuck() throws Exception {
    Files.writeString(folder.resolve("server.py"), SERVER);
    Files.writeString(folder.resolve("client.py"), CLIENT);
    Files.writeString(
        folder.resolve("assay.yaml"),
        """
        name: known
        port: 7000
        lists: {hosts: "{{host}}"}
        command: |
          exec python3 -S server.py {{name}} {{host}} $(echo {{list.hosts}} | cut -d, -f1) 730
        client: {program: exec python3 -S client.py, follows: leader}
        claims: {failover: 5s}
        """);
    Files.writeString(
        folder.resolve("kill.schedule"), "concurrency=3\nrate=20\nkill 1000 6000 roles=n1\n");
    String text = assay(0, "run assay.yaml --cluster virtual --schedule kill.schedule --seed 1");
    JsonNode verdict = new JsonMapper().readTree(folder.resolve("results/latest/verdict.json"));
    assertThat(verdict.path("outages").valueStream())
        .hasSize(2)
        .allSatisfy(it -> assertThat(it.path("worstMillis").asLong()).isBetween(730L, 780L));
    assertThat(text).contains("outages on virtual time").containsPattern("within 7\\d\\d ms");
  }

  @Test
  @Tag("slow")
  void aComparisonOfSuitesFailsOnADoubledElectionTimeoutOnly() throws Exception {
    assumeTrue(Program.isThere("etcd"), "etcd is not installed");
    String suite = "suite --system etcd --cluster virtual --workload register --time-limit 1s ";
    assertThat(assay(0, suite + "--seed 1 --out a")).contains("kill of the leader, until a write");
    assay(0, suite + "--seed 2 --out b");
    assay(0, suite + "--seed 3 --out c --set election-timeout=1000");
    String compare = "compare --fail-on-outages " + page("a") + " ";
    assertThat(assay(0, compare + page("b"))).contains("No outage has grown.");
    assertThat(assay(1, compare + page("c")))
        .contains("election-timeout 1000", "These outages have grown: ");
  }

  private Path page(String results) throws IOException {
    try (Stream<Path> all =
        Files.find(folder.resolve(results), 2, (it, _) -> it.endsWith("suite.html"))) {
      return all.findFirst().orElseThrow();
    }
  }
}
