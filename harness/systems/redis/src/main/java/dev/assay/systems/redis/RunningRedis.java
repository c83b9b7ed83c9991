package dev.assay.systems.redis;

import dev.assay.core.spi.RunningCluster;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.Map;
import java.util.function.Function;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.exceptions.JedisException;

/**
 * A master and its replicas that are already running. The address at which a replica knows its
 * master need not be an endpoint, so the master is found by the replication id that both share.
 */
record RunningRedis(RunningCluster cluster) {
  private static final int LOGIN_MILLIS = 5_000;

  /** Logs in to every node, and checks that a failover can only promote an endpoint. */
  void check() throws IOException {
    int masters = 0;
    int replicas = 0;
    for (Map.Entry<String, InetSocketAddress> node : cluster.nodes().entrySet()) {
      HostAndPort address = new HostAndPort(cluster.host(node.getKey()), node.getValue().getPort());
      try (Jedis server = connect(node.getKey(), address, LOGIN_MILLIS)) {
        String info = server.info("replication");
        masters += isMaster(info) ? 1 : 0;
        replicas +=
            field(info, "connected_slaves").matches("\\d{1,9}")
                ? Integer.parseInt(field(info, "connected_slaves"))
                : 0;
      } catch (JedisException e) {
        throw cluster.refused(node.getKey(), e);
      }
    }
    if (masters != 1) {
      throw new IOException(
          ("the Redis client needs one master with its replicas, but found %d masters among %d"
                  + " nodes; any other topology needs a client program (docs/reference/clients.md)")
              .formatted(masters, cluster.nodes().size()));
    }
    if (cluster.nodeFaults() && replicas >= cluster.nodes().size()) {
      throw new IllegalArgumentException(
          "a fault may promote any Redis replica, so --endpoints must name all %d replicas"
              .formatted(replicas));
    }
  }

  /** The master that a node follows, or the node itself. */
  String master(String node, Function<String, String> address) throws IOException {
    String own = replication(node, address);
    if (isMaster(own)) {
      return node;
    }
    String id = field(own, "master_replid");
    for (String other : cluster.nodes().keySet()) {
      try {
        String theirs = other.equals(node) ? own : replication(other, address);
        if (isMaster(theirs) && field(theirs, "master_replid").equals(id)) {
          return other;
        }
      } catch (JedisException _) {
        // Skip a node that is down.
      }
    }
    throw new IOException(node + " is a replica, and no endpoint is its master");
  }

  private String replication(String node, Function<String, String> address) {
    try (Jedis server = connect(node, HostAndPort.from(address.apply(node)), RedisClient.MILLIS)) {
      return server.info("replication");
    }
  }

  Jedis connect(String node, HostAndPort address, int millis) {
    return RedisClient.connect(address, millis, cluster.security(), cluster.host(node));
  }

  private static boolean isMaster(String info) {
    return field(info, "role").equals("master");
  }

  private static String field(String info, String name) {
    return info.lines()
        .filter(line -> line.startsWith(name + ":"))
        .map(line -> line.substring(name.length() + 1))
        .findFirst()
        .orElse("");
  }
}
