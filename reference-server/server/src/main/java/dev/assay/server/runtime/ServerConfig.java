package dev.assay.server.runtime;

import dev.assay.server.broadcast.BroadcastKind;
import dev.assay.server.node.ServerSettings;
import dev.assay.server.wire.FourLetterWord;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * How one server is set up, with the keys of ZooKeeper's {@code zoo.cfg}.
 *
 * @param node this node's number
 * @param dataDirectory created when absent; no other process may use it
 * @param logDirectory the same for the log; the data directory unless it has a disk of its own
 * @param client where clients are taken; port 0 for any free one
 * @param secureClient where clients are taken by TLS
 * @param admin where operators are answered by HTTP
 * @param peers all nodes of the ensemble, by number; empty for a server alone
 * @param quorumListen where this node takes links, if not at its own address in {@code peers}: a
 *     proxy may stand between the nodes
 * @param electionListen the same for election messages
 * @param limits times and sizes
 * @param words the commands for people that are answered
 * @param readOnlyMode whether reads are served without a quorum, to clients that want that
 * @param clientTls how the server and its clients prove who they are
 * @param peerTls the same among the servers; without it whoever reaches their ports may join
 * @param broadcast how the nodes agree on one order; the same on all of them
 * @param core what the node itself goes by
 * @param warnings what was written and has no effect
 * @param unlikeZooKeeper what is not as in ZooKeeper because no key says it, in one line
 */
public record ServerConfig(
    int node,
    Path dataDirectory,
    Path logDirectory,
    Address client,
    Optional<Address> secureClient,
    List<Address> admin,
    Map<Integer, Peer> peers,
    Optional<Address> quorumListen,
    Optional<Address> electionListen,
    Limits limits,
    Set<FourLetterWord> words,
    boolean readOnlyMode,
    Optional<Tls> clientTls,
    Optional<Tls> peerTls,
    BroadcastKind broadcast,
    ServerSettings core,
    List<String> warnings,
    String unlikeZooKeeper) {
  public ServerConfig {
    admin = List.copyOf(admin);
    words = Set.copyOf(words);
    peers = Map.copyOf(peers);
    warnings = List.copyOf(warnings);
  }

  /**
   * Times and sizes.
   *
   * @param tickMillis the unit of the other times
   * @param initTicks how long a node may take to join a leader
   * @param syncTicks how long leader and follower may not hear of each other
   * @param snapshotEvery entries between two snapshots
   * @param snapshotKilobytes a snapshot is due, too, when so much was written since the last one,
   *     in KiB, and more than that one has
   * @param logKilobytes size at which the log begins a new file, in KiB
   * @param clientConnections how many there may be at once
   * @param connectionsPerHost the same of one host
   * @param strangerMillis a connection that says nothing for so long is ended
   * @param frameBytes the largest frame of a client
   */
  public record Limits(
      int tickMillis,
      int initTicks,
      int syncTicks,
      int snapshotEvery,
      int snapshotKilobytes,
      int logKilobytes,
      int clientConnections,
      int connectionsPerHost,
      int strangerMillis,
      int frameBytes) {}

  /** The servers that vote, or those that only follow and serve. */
  List<Integer> members(boolean observers) {
    return peers.entrySet().stream()
        .filter(each -> each.getValue().observer() == observers)
        .map(Map.Entry::getKey)
        .sorted()
        .toList();
  }

  /** What may be set besides the lines {@code server.N}. */
  public static Set<String> keys() {
    return ServerConfigReader.KNOWN;
  }

  /** Reads a file; throws {@link StartFailure}, naming file, line and key. */
  public static ServerConfig load(Path file) {
    return ServerConfigReader.read(ZooCfgParser.settings(file));
  }
}
