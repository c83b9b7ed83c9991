package dev.assay.plugin;

import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;

/**
 * A node to be started.
 *
 * @param name {@code n1}, {@code n2}, etc.
 * @param number counted from 1
 * @param host the address to listen on
 * @param port the port to listen on for clients
 * @param folder its own folder, which exists and survives restarts
 * @param listen the port to listen on for each of {@link OwnServer#peerPorts}
 * @param peers by node name, the ports to use at that node's host, so that faults can intervene
 * @param hosts the address of each node, by name
 * @param settings the user's {@code --set} values
 */
public record Node(
    String name,
    int number,
    String host,
    int port,
    Path folder,
    Map<String, Integer> listen,
    Map<String, Map<String, Integer>> peers,
    Map<String, String> hosts,
    Map<String, String> settings) {
  public Node {
    listen = new TreeMap<>(listen);
    peers = new TreeMap<>(peers);
    hosts = new TreeMap<>(hosts);
    settings = new TreeMap<>(settings);
  }
}
