package dev.assay.simulator;

import dev.assay.core.run.Seed;
import dev.assay.server.client.ClientReply;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiPredicate;

/** The nodes of one simulated ensemble, their network and their listeners. */
public final class Ensemble {
  private final World world;
  private final Network network;
  private final Program.Factory factory;
  private final List<SimNode> nodes = new ArrayList<>();
  private final TreeMap<String, Long> moments = new TreeMap<>();
  private final List<Observer> observers = new ArrayList<>();
  private MessageRecorder recorder = MessageRecorder.none();
  private int observing;
  private long answers;
  private final Seed seed;
  private BiPredicate<Integer, Connection> door = (number, link) -> node(number).acceptClient(link);

  /** Receives the ensemble's internal events. */
  public interface Observer {
    /** A node has traced a protocol event. */
    default void traced(String node, String moment, long value) {}

    /** A node has halted; {@code provoked} if its disk had failed or was damaged. */
    default void halted(String node, String reason, boolean provoked) {}

    /** A node sends a reply to a client. */
    default void replied(String node, ClientReply reply) {}
  }

  /** Each ensemble of a world has its own seed. */
  Ensemble(World world, Seed seed, int size, Program.Factory factory) {
    this.world = world;
    this.seed = seed;
    this.network = new Network(world, seed);
    this.factory = factory;
    for (int number = 1; number <= size; number++) {
      nodes.add(new SimNode(world, network, this, number));
    }
  }

  public static String name(int number) {
    return "n" + number;
  }

  public static int number(String name) {
    return Integer.parseInt(name.substring(1));
  }

  public void observe(Observer someone) {
    observers.add(someone);
  }

  /** Records the messages between nodes. */
  public void listen(MessageRecorder other) {
    recorder = other;
  }

  MessageRecorder recorder() {
    return recorder;
  }

  public World world() {
    return world;
  }

  public int size() {
    return nodes.size();
  }

  public List<String> names() {
    return nodes.stream().map(SimNode::name).toList();
  }

  /** Makes the last N nodes non-voting observers. */
  void observers(int count) {
    observing = count;
  }

  /** The names of the nodes whose majority makes a quorum. */
  public List<String> voters() {
    return names().subList(0, size() - observing);
  }

  Seed seed() {
    return seed;
  }

  /** Replaces the servers as the acceptor of the harness's client connections. */
  void door(BiPredicate<Integer, Connection> other) {
    door = other;
  }

  /** Offers a client connection to a node; returns whether it was accepted. */
  boolean accept(int number, Connection link) {
    return door.test(number, link);
  }

  Network network() {
    return network;
  }

  SimNode node(int number) {
    return nodes.get(number - 1);
  }

  SimNode node(String name) {
    return node(number(name));
  }

  /** Boots a node that is down. */
  public void boot(int number) {
    if (!node(number).up()) {
      node(number).boot(factory);
    }
  }

  /** From their next boot, all voters run the oldest server version, which has no observers. */
  public void beOld() {
    voters().forEach(name -> node(name).level(1));
  }

  /** How often each protocol event was seen. */
  public SortedMap<String, Long> moments() {
    return moments;
  }

  void traced(String node, String moment, long value) {
    moments.merge(moment, 1L, Long::sum);
    observers.forEach(observer -> observer.traced(node, moment, value));
  }

  void halted(String node, String reason, boolean provoked) {
    moments.merge("halted", 1L, Long::sum);
    observers.forEach(observer -> observer.halted(node, reason, provoked));
  }

  /** The number of client requests that its servers have answered. */
  public long answers() {
    return answers;
  }

  void replied(String node, ClientReply reply) {
    answers += reply instanceof ClientReply.Answer ? 1 : 0;
    observers.forEach(observer -> observer.replied(node, reply));
  }
}
