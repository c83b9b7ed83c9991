package dev.assay.cluster.node;

import dev.assay.core.spi.SystemUnderTest.NodePlan;
import dev.assay.core.system.ServerDefinition;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.IntFunction;

/** Plans for nodes that each have their own address, and so all use the same ports. */
public final class AddressedPlans {
  private static final int CLIENT_PORT = 2181;
  private static final int FIRST_PEER_PORT = 2888;

  private AddressedPlans() {}

  /** Creates the nodes' folders in {@code parent}; {@code address} takes node numbers from 1. */
  public static List<NodePlan> of(
      ServerDefinition system,
      int count,
      Path parent,
      Map<String, String> settings,
      IntFunction<String> address)
      throws IOException {
    Map<String, Integer> numbers = new TreeMap<>();
    Map<String, String> hosts = new TreeMap<>();
    Map<String, Map<String, Integer>> peers = new TreeMap<>();
    Map<String, Integer> listen = new TreeMap<>();
    for (String port : system.launcher().ports().peers()) {
      listen.put(port, FIRST_PEER_PORT + listen.size());
    }
    for (int number = 1; number <= count; number++) {
      numbers.put("n" + number, number);
      hosts.put("n" + number, address.apply(number));
      peers.put("n" + number, listen);
    }
    int port = system.launcher().ports().client().orElse(CLIENT_PORT);
    List<NodePlan> plans = new ArrayList<>();
    for (String name : numbers.keySet()) {
      Path folder = Files.createDirectories(parent.resolve(name));
      Map<String, Map<String, Integer>> others = new TreeMap<>(peers);
      others.remove(name);
      int number = numbers.getOrDefault(name, 0);
      plans.add(
          new NodePlan(name, number, folder, port, listen, others, numbers, hosts, 0, settings));
    }
    return plans;
  }
}
