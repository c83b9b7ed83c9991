package dev.assay.server.runtime;

import dev.assay.server.env.Event;
import dev.assay.server.runtime.Hello.Purpose;
import io.netty.channel.Channel;
import io.netty.channel.socket.SocketChannel;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * Election messages, at best once, over TCP all the same, so that whatever stands between two nodes
 * treats them as it treats the links. One connection for each direction.
 */
final class Datagrams {
  private final int node;
  private final Network network;
  private final NodeLoop loop;
  private final Consumer<Event> events;
  private final Map<Integer, DatagramSender> senders = new HashMap<>();

  /**
   * Knows the peers, and does nothing yet.
   *
   * @param peers where the other nodes take election messages
   * @param events what the node shall hear; called on the loop's thread
   */
  Datagrams(
      int node,
      Map<Integer, Address> peers,
      Network network,
      NodeLoop loop,
      Consumer<Event> events) {
    this.node = node;
    this.network = network;
    this.loop = loop;
    this.events = events;
    peers.forEach((peer, address) ->
        senders.put(
            peer,
            new DatagramSender(new Hello(Purpose.DATAGRAMS, node, peer), address, network, loop)));
  }

  /** Takes messages from now on; throws {@link StartFailure}. */
  Channel listen(Address address) {
    return network.listen(address, "election messages", this::accept);
  }

  /** Sends, at best. On the loop's thread. */
  void send(int peer, byte[] message) {
    DatagramSender sender = senders.get(peer);
    if (sender == null) {
      throw new IllegalArgumentException("no such peer: " + peer);
    }
    sender.offer(message);
  }

  /** The peers that cannot be told anything now, each with the reason. */
  List<String> unreachable() {
    List<String> found = new ArrayList<>();
    new TreeMap<>(senders)
        .forEach((peer, sender) ->
            sender.problem().ifPresent(why -> found.add("server %d (%s)".formatted(peer, why))));
    return found;
  }

  private void accept(SocketChannel channel) {
    PeerHandler.fill(
        channel,
        new PeerHandler.Role.Acceptor(Purpose.DATAGRAMS, node, senders.keySet()),
        loop,
        message -> events.accept(new Event.Datagram(message)));
  }
}
