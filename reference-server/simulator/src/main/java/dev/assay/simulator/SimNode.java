package dev.assay.simulator;

import dev.assay.server.broadcast.AtomicBroadcast;
import dev.assay.server.client.ClientReply;
import dev.assay.server.client.ClientRequest;
import dev.assay.server.env.Disk;
import dev.assay.server.env.Env;
import dev.assay.server.env.Event;
import dev.assay.server.node.ClientLimits;
import dev.assay.server.tree.StateMachine;
import java.util.ArrayDeque;
import java.util.Objects;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/** One simulated node: a program, its disk, its clock and its connections. */
final class SimNode implements Env {
  private final World world;
  private final Network network;
  private final Ensemble ensemble;
  private final int number;
  private final String name;
  private final SimDisk disk;
  private final RandomGenerator random;
  private final SimClock clock;
  private final Timers timers;
  private final PausedDeliveries held = new PausedDeliveries(this::handle);
  private final TreeMap<Long, Connection> links = new TreeMap<>();
  private final Memory memory = new Memory();
  private final TreeMap<Long, Connection> clients = new TreeMap<>();
  private @Nullable Program program;
  private int level = StateMachine.FEATURE_LEVEL;
  private long incarnation;
  private long nextId;

  SimNode(World world, Network network, Ensemble ensemble, int number) {
    this.world = world;
    this.network = network;
    this.ensemble = ensemble;
    this.number = number;
    this.name = Ensemble.name(number);
    this.disk = new SimDisk(world, ensemble.seed().fork("disk-" + number).random());
    this.random = ensemble.seed().fork("node-" + number).random();
    this.clock = new SimClock(world);
    this.timers = new Timers(world, clock, token -> held.offer(new Event.TimerFired(token)));
  }

  String name() {
    return name;
  }

  boolean up() {
    return program != null;
  }

  /** The newest feature level that its program supports, or will after the next boot. */
  int level() {
    return level;
  }

  void level(int newest) {
    level = newest;
  }

  /** Changes whenever its process starts or stops. */
  long incarnation() {
    return incarnation;
  }

  boolean paused() {
    return held.paused();
  }

  SimDisk simDisk() {
    return disk;
  }

  Memory memory() {
    return memory;
  }

  SimClock clock() {
    return clock;
  }

  void timersFirst(boolean first) {
    held.timersFirst(first);
  }

  void clockRate(double rate) {
    clock.rate(rate);
    timers.clockChanged();
  }

  /** Multiplies the clock's natural rate by a factor. */
  void clockDrift(double factor) {
    clock.drift(factor);
    timers.clockChanged();
  }

  AtomicBroadcast.@Nullable Status status() {
    return program == null || paused() ? null : program.status();
  }

  void boot(Program.Factory factory) {
    incarnation++;
    long mine = incarnation;
    network.powerOn(name);
    disk.serve(event -> later(mine, event));
    Program booted = factory.create(number, level, this);
    program = booted;
    world.witness(name, "boots", incarnation);
    booted.start();
  }

  /**
   * Kills the process; messages already sent stay in flight. With {@code powerLoss}, peers are not
   * notified and some unsynced data is lost, even that of a process that died before.
   */
  void crash(boolean powerLoss) {
    if (program == null && !powerLoss) {
      return;
    }
    program = null;
    incarnation++;
    world.witness(name, powerLoss ? "loses power" : "crashes", incarnation);
    held.clear();
    links.clear();
    clients.clear();
    timers.cancelAll();
    if (powerLoss) {
      network.powerOff(name);
      disk.losePower();
    } else {
      network.hostDown(name);
      disk.loseProcess();
    }
  }

  /** Pauses the process until every holder has called {@link #resume}. */
  void pause(long holder) {
    if (up()) {
      held.pause(holder);
      world.witness(name, "pauses", incarnation);
    }
  }

  boolean pausedBy(long holder) {
    return held.pausedBy(holder);
  }

  void resume(long holder) {
    world.witness(name, "resumes", incarnation);
    held.resume(holder);
  }

  /** Delivers an event if its incarnation is still running. */
  private void later(long mine, Event event) {
    if (mine == incarnation && program != null) {
      held.offer(event);
    }
  }

  /** Turns a connection's messages and its close into events of the current incarnation. */
  private Network.Receiver receiver(Function<Object, Event> received, Event closed) {
    long mine = incarnation;
    return new Network.Receiver() {
      @Override
      public void received(Object message) {
        later(mine, received.apply(message));
      }

      @Override
      public void closed() {
        later(mine, closed);
      }
    };
  }

  private void handle(Event event) {
    Program running = program;
    if (running == null || !valid(event)) {
      return;
    }
    witness(event);
    if (event instanceof Event.LinkMessage(long link, byte[] message)) {
      Objects.requireNonNull(links.get(link)).read(name, message.length);
    }
    running.on(event);
    String tooMuch = memory.tooMuch(running);
    if (!tooMuch.isEmpty() && up()) {
      halt("out of memory: " + tooMuch);
    }
  }

  /** False if the timer was cancelled, or the link closed, while the event was held. */
  private boolean valid(Event event) {
    return switch (event) {
      case Event.TimerFired fired -> timers.take(fired.token());
      case Event.LinkUp up -> links.containsKey(up.link());
      case Event.LinkAccepted accepted -> links.containsKey(accepted.link());
      case Event.LinkMessage message -> links.containsKey(message.link());
      case Event.LinkDown down -> links.remove(down.link()) != null;
      case Event.FromClient from -> clients.containsKey(from.connection());
      case Event.ClientRead read -> clients.containsKey(read.connection());
      case Event.ClientGone gone -> clients.remove(gone.connection()) != null;
      case Event.Datagram _, Event.Synced _, Event.DiskFailed _ -> true;
    };
  }

  private void witness(Event event) {
    switch (event) {
      case Event.TimerFired fired -> world.witness(name, "timer", fired.token());
      case Event.LinkUp up -> world.witness(name, "link up", up.link());
      case Event.LinkAccepted accepted -> world.witness(name, "link accepted", accepted.link());
      case Event.LinkMessage m -> world.witness(name, "message", World.hashOf(m.message()));
      case Event.LinkDown down -> world.witness(name, "link down", down.link());
      case Event.FromClient from -> world.witness(name, "client", from.connection());
      case Event.ClientRead read -> world.witness(name, "client read", read.connection());
      case Event.ClientGone gone -> world.witness(name, "client gone", gone.connection());
      case Event.Datagram m -> world.witness(name, "datagram", World.hashOf(m.message()));
      case Event.Synced synced -> world.witness(name, "synced", synced.token());
      case Event.DiskFailed _ -> world.witness(name, "disk failed", 0);
    }
  }

  // Links between nodes.

  private Network.Receiver linkReceiver(long link) {
    return receiver(
        parcel ->
            new Event.LinkMessage(link, ((MessageRecorder.Parcel) parcel).arrive(world.now())),
        new Event.LinkDown(link));
  }

  @Override
  public long connect(int peer) {
    long link = ++nextId;
    long mine = incarnation;
    Connection connection = network.connect(name, Ensemble.name(peer), linkReceiver(link));
    links.put(link, connection);
    connection.establish(
        () -> ensemble.node(peer).accept(connection, () -> later(mine, new Event.LinkUp(link))),
        () -> later(mine, new Event.LinkDown(link)));
    return link;
  }

  private boolean accept(Connection connection, Runnable up) {
    if (program == null) {
      return false;
    }
    long link = ++nextId;
    connection.receiverAtTo(linkReceiver(link));
    links.put(link, connection);
    later(incarnation, new Event.LinkAccepted(link));
    up.run();
    return true;
  }

  @Override
  public void send(long link, byte[] message) {
    Connection connection = links.get(link);
    if (connection != null) {
      String other = connection.otherEnd(name);
      connection.send(name, ensemble.recorder().link(name, other, world.now(), message));
    }
  }

  @Override
  public void closeLink(long link) {
    Connection connection = links.remove(link);
    if (connection != null) {
      connection.closeBy(name);
    }
  }

  @Override
  public void datagram(int peer, byte[] message) {
    String other = Ensemble.name(peer);
    MessageRecorder.Parcel parcel = ensemble.recorder().datagram(name, other, world.now(), message);
    SimNode to = ensemble.node(peer);
    network.datagram(
        new Network.Pair(name, other),
        () -> to.later(to.incarnation, new Event.Datagram(parcel.arrive(world.now()))));
  }

  // Clients.

  /** A client's connection has arrived; its requests follow. */
  boolean acceptClient(Connection connection) {
    if (program == null) {
      return false;
    }
    long id = ++nextId;
    clients.put(id, connection);
    Function<Object, Event> received = request -> new Event.FromClient(id, (ClientRequest) request);
    connection.receiverAtTo(receiver(received, new Event.ClientGone(id)));
    return true;
  }

  @Override
  public void reply(long connection, ClientReply reply) {
    ensemble.replied(name, reply);
    long mine = incarnation;
    Connection client = clients.get(connection);
    if (client != null) {
      client.reply(
          reply, memory.socketBytes(), () -> later(mine, new Event.ClientRead(connection)));
    }
  }

  @Override
  public long unsentBytes(long connection) {
    Connection client = clients.get(connection);
    return client == null ? 0 : client.unsentReplies();
  }

  @Override
  public void closeClient(long connection) {
    Connection client = clients.remove(connection);
    if (client != null) {
      client.closeBy(name);
    }
  }

  // Time, randomness and the disk.

  @Override
  public long nanos() {
    return clock.nanos();
  }

  @Override
  public long wallMillis() {
    return clock.wallMillis();
  }

  @Override
  public long random() {
    return random.nextLong();
  }

  @Override
  public Disk disk() {
    return disk.log();
  }

  @Override
  public Disk snapshotDisk() {
    return disk.snapshots();
  }

  @Override
  public long timer(long delayNanos) {
    long token = ++nextId;
    timers.set(token, delayNanos);
    return token;
  }

  @Override
  public void cancelTimer(long token) {
    timers.cancel(token);
  }

  @Override
  public void halt(String reason) {
    ensemble.halted(name, reason, disk.faulty());
    crash(false);
  }

  @Override
  public void trace(String moment, long value) {
    ensemble.traced(name, moment, value);
  }

  /**
   * A node's memory besides its state: its log, unwritten disk bytes, and messages that peers and
   * clients have not read. A process that exceeds the limit is halted.
   */
  final class Memory {
    private long most = Long.MAX_VALUE;
    private long replyBudget = ClientLimits.DEFAULT.replyBytes();

    void most(long bytes) {
      most = bytes;
    }

    /** The limit for unread responses is twice this budget. */
    void replyBudget(long bytes) {
      replyBudget = bytes;
    }

    /** A client socket's buffer size; the node must hold responses beyond it. */
    long socketBytes() {
      return replyBudget / 64;
    }

    /** Describes the excess if a limit is exceeded; otherwise empty. */
    String tooMuch(Program program) {
      long replies = 0;
      for (Connection client : clients.values()) {
        replies += client.unsentReplies();
      }
      if (replies > 2 * replyBudget) {
        return "clients have left %d bytes of responses unread; the budget is %d bytes"
            .formatted(replies, replyBudget);
      }
      long history = program.heldBytes();
      long log = disk.log().waiting();
      long snapshots = disk.snapshots().waiting();
      long unread = 0;
      for (Connection link : links.values()) {
        unread += link.unread(name);
      }
      long bytes = history + log + snapshots + unread;
      return bytes <= most
          ? ""
          : ("%d bytes over the limit; bytes in use: cached log entries %d, pending log writes"
                  + " %d, pending snapshot writes %d, unread messages %d")
              .formatted(bytes - most, history, log, snapshots, unread);
    }
  }

  /**
   * Holds a node's events until the last of its overlapping pauses ends. They are then delivered
   * before anything else: messages in order and then expired timers, or the timers first.
   */
  static final class PausedDeliveries {
    private final Consumer<Event> handler;
    private final TreeSet<Long> pausedBy = new TreeSet<>();
    private final ArrayDeque<Event> inbox = new ArrayDeque<>();
    private final ArrayDeque<Event> lateTimers = new ArrayDeque<>();
    private boolean timersFirst;
    private boolean releasing;

    PausedDeliveries(Consumer<Event> handler) {
      this.handler = handler;
    }

    void timersFirst(boolean first) {
      timersFirst = first;
    }

    boolean paused() {
      return !pausedBy.isEmpty();
    }

    boolean pausedBy(long holder) {
      return pausedBy.contains(holder);
    }

    void pause(long holder) {
      pausedBy.add(holder);
    }

    /** Delivers an event now, or when the node resumes. */
    void offer(Event event) {
      if (!paused() && !releasing) {
        handler.accept(event);
      } else if (event instanceof Event.TimerFired) {
        lateTimers.add(event);
      } else {
        inbox.add(event);
      }
    }

    /** Ends one pause; after the last, all held events are delivered at once. */
    void resume(long holder) {
      if (pausedBy.remove(holder) && !paused()) {
        releasing = true;
        while (!(inbox.isEmpty() && lateTimers.isEmpty())) {
          boolean timer = inbox.isEmpty() || (timersFirst && !lateTimers.isEmpty());
          handler.accept((timer ? lateTimers : inbox).remove());
        }
        releasing = false;
      }
    }

    /** Drops all pauses and held events when the process dies. */
    void clear() {
      pausedBy.clear();
      inbox.clear();
      lateTimers.clear();
    }
  }
}
