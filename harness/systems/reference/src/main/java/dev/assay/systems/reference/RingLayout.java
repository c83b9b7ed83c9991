package dev.assay.systems.reference;

import dev.assay.core.spi.SystemUnderTest.NodePlan;
import dev.assay.systems.zookeeper.client.ZooCfgWriter;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * A ring node: one server of each ensemble, and a router on the client port. The servers' own
 * client ports are declared as peer ports, so that faults affect the routers' links.
 */
record RingLayout(int ensembles) {
  static final String ENSEMBLES = "ring.ensembles";

  /** A router's share of a failover: it detects a silent server and may wait for it again. */
  static final long ROUTER_MILLIS = 7_000;

  private static final String MAIN = "dev.assay.ring.node.RingNode";

  /** The superuser that moves keys; must equal {@code TestedRing.SUPER_DIGEST}. */
  private static final String MOVER = "mover:EAzn7POKsOzGYH1g5CxEFI+sN4I=";

  private static final String ROUTERS = "routers";
  private static final List<String> PORTS =
      List.of(ReferenceSystem.QUORUM, ReferenceSystem.ELECTION, ROUTERS);

  List<String> ports() {
    return IntStream.rangeClosed(1, ensembles)
        .boxed()
        .flatMap(number -> PORTS.stream().map(port -> port + number))
        .toList();
  }

  /** Writes the servers' configurations; returns the main class and its arguments. */
  List<String> program(NodePlan node) {
    String host = ReferenceSystem.host(node, node.name());
    List<String> words = new ArrayList<>(List.of(MAIN, host, Integer.toString(node.clientPort())));
    for (int number = 1; number <= ensembles; number++) {
      NodePlan server = server(node, number);
      Map<String, String> keys = ReferenceSystem.configuration(server);
      keys.remove(ENSEMBLES);
      keys.putIfAbsent("DigestAuthenticationProvider.superDigest", MOVER);
      // All share the node's disk; the first is where file damage faults look.
      keys.put(
          "dataDir", node.folder().resolve(number == 1 ? "data" : "data/e" + number).toString());
      try {
        words.add(ZooCfgWriter.write(Files.createDirectories(server.folder()), keys).toString());
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
      words.add(
          node.numbers().keySet().stream()
              .sorted()
              .map(name -> reached(server, name))
              .collect(Collectors.joining(",")));
    }
    return words;
  }

  private static String reached(NodePlan from, String node) {
    return ReferenceSystem.address(
        from, node, ZooCfgWriter.port(from.peers().getOrDefault(node, from.listen()), ROUTERS));
  }

  private static NodePlan server(NodePlan node, int ensemble) {
    Map<String, Map<String, Integer>> peers = new TreeMap<>();
    node.peers().forEach((name, ports) -> peers.put(name, of(ensemble, ports)));
    Map<String, Integer> listen = of(ensemble, node.listen());
    return new NodePlan(
        node.name(),
        node.number(),
        node.folder().resolve("e" + ensemble),
        ZooCfgWriter.port(listen, ROUTERS),
        listen,
        peers,
        node.numbers(),
        node.hosts(),
        node.gateway(),
        node.settings());
  }

  private static Map<String, Integer> of(int ensemble, Map<String, Integer> ports) {
    return PORTS.stream()
        .collect(Collectors.toMap(name -> name, name -> ZooCfgWriter.port(ports, name + ensemble)));
  }
}
