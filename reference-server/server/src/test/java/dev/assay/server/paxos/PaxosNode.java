package dev.assay.server.paxos;

import dev.assay.server.broadcast.AtomicBroadcast;
import dev.assay.server.bug.SeededBug;
import dev.assay.server.client.ClientReply;
import dev.assay.server.env.Disk;
import dev.assay.server.env.Env;
import dev.assay.server.env.Event;
import dev.assay.server.log.MemoryBudget;
import dev.assay.server.replication.ReplicationSettings;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Node 1 of three voters in a world that does nothing by itself: syncs, timers and messages wait
 * for the test, which plays the others.
 */
final class PaxosNode implements Env, Disk, AtomicBroadcast.Application {
  /** The link on which node 2 comes to this one, or that this one opened. */
  static final long LINK = 7;

  /** So many bytes of a snapshot are synced at a time. */
  private static final int PIECE = 16;

  final TreeMap<String, byte[]> files = new TreeMap<>();
  final List<Message> sent = new ArrayList<>();
  final List<Call> calls = new ArrayList<>();
  final List<String> halts = new ArrayList<>();
  final List<Long> delivered = new ArrayList<>();
  final List<String> values = new ArrayList<>();
  final List<Long> barriers = new ArrayList<>();
  final Paxos paxos;
  String activity = "inactive";
  private final ArrayDeque<Long> syncs = new ArrayDeque<>();
  private final TreeMap<Long, Long> timers = new TreeMap<>();
  private final int snapshotEvery;
  private long nextId = 100;
  private long now;

  PaxosNode(Map<String, byte[]> found, int snapshotEvery, SeededBug... bugs) {
    this.snapshotEvery = snapshotEvery;
    files.putAll(found);
    paxos =
        Paxos.of(
            this,
            new ReplicationSettings(
                1,
                List.of(1, 2, 3),
                List.of(),
                200,
                10,
                5,
                snapshotEvery,
                200,
                new MemoryBudget(1 << 20, PIECE, 1 << 30),
                Set.of(bugs)),
            this);
    paxos.start();
  }

  static PaxosNode fresh(SeededBug... bugs) {
    PaxosNode node = new PaxosNode(Map.of(), 1000, bugs);
    node.completeSyncs();
    return node;
  }

  /** Another incarnation on what this one has on disk. */
  PaxosNode again(SeededBug... bugs) {
    PaxosNode node = new PaxosNode(files, snapshotEvery, bugs);
    node.completeSyncs();
    return node;
  }

  void completeSyncs() {
    while (!syncs.isEmpty()) {
      paxos.on(new Event.Synced(syncs.remove()));
    }
  }

  void passMillis(long millis) {
    long end = now + millis * 1_000_000;
    while (timers.values().stream().anyMatch(at -> at <= end)) {
      long next = timers.values().stream().mapToLong(Long::longValue).min().orElseThrow();
      long token =
          timers.entrySet().stream()
              .filter(each -> each.getValue() == next)
              .findFirst()
              .orElseThrow()
              .getKey();
      now = next;
      timers.remove(token);
      paxos.on(new Event.TimerFired(token));
    }
    now = end;
  }

  void hears(Call.Kind kind, int from, long number, long chosen) {
    paxos.on(new Event.Datagram(new Call(kind, from, number, chosen).toBytes()));
  }

  void receives(Message... messages) {
    for (Message message : messages) {
      paxos.on(new Event.LinkMessage(LINK, message.toBytes()));
    }
  }

  /** Node 2 prepares a number, and this node comes to it. */
  void follow(long number) {
    hears(Call.Kind.PREPARE, 2, number, paxos.slots().chosen());
    completeSyncs();
    paxos.on(new Event.LinkUp(LINK));
  }

  /** Node 2 would follow this node, which prepares; returns its number. */
  long stand() {
    passMillis(60);
    hears(Call.Kind.FREE, 2, 0, 0);
    completeSyncs();
    paxos.on(new Event.LinkAccepted(LINK));
    return calls.getLast().number();
  }

  <M extends Message> List<M> sent(Class<M> type) {
    return sent.stream().filter(type::isInstance).map(type::cast).toList();
  }

  static Message.Accept accept(long chosen, long first, String... texts) {
    return new Message.Accept(chosen, first, Arrays.stream(texts).map(PaxosNode::bytes).toList());
  }

  static byte[] bytes(String text) {
    return text.getBytes(StandardCharsets.UTF_8);
  }

  static String text(byte[] bytes) {
    return new String(bytes, StandardCharsets.UTF_8);
  }

  // The application.

  @Override
  public int level() {
    return 1;
  }

  @Override
  public byte[] seal(byte[] request, int common) {
    return request;
  }

  @Override
  public void deliver(long position, byte[] entry) {
    delivered.add(position);
    values.add(text(entry));
  }

  @Override
  public Iterator<byte[]> snapshot() {
    return values.stream().map(PaxosNode::bytes).toList().iterator();
  }

  @Override
  public void restore(long position, Iterator<byte[]> chunks) {
    values.clear();
    chunks.forEachRemaining(chunk -> values.add(text(chunk)));
    delivered.clear();
    delivered.add(position);
  }

  @Override
  public void active(boolean leader, long epoch) {
    activity = (leader ? "leads " : "follows ") + epoch;
  }

  @Override
  public void inactive() {
    activity = "inactive";
  }

  @Override
  public void barrierReached(long token) {
    barriers.add(token);
  }

  @Override
  public void fromNode(int node, byte[] message) {}

  // The world.

  @Override
  public long nanos() {
    return now;
  }

  @Override
  public long wallMillis() {
    return now / 1_000_000;
  }

  @Override
  public long random() {
    return ++nextId;
  }

  @Override
  public Disk disk() {
    return this;
  }

  @Override
  public Disk snapshotDisk() {
    return this;
  }

  @Override
  public long connect(int peer) {
    return LINK;
  }

  @Override
  public void send(long link, byte[] message) {
    sent.add(Message.of(message));
  }

  @Override
  public void closeLink(long link) {}

  @Override
  public void datagram(int peer, byte[] message) {
    calls.add(Call.of(message));
  }

  @Override
  public long timer(long delayNanos) {
    timers.put(++nextId, now + delayNanos);
    return nextId;
  }

  @Override
  public void cancelTimer(long token) {
    timers.remove(token);
  }

  @Override
  public void reply(long connection, ClientReply reply) {}

  @Override
  public void closeClient(long connection) {}

  @Override
  public void halt(String reason) {
    halts.add(reason);
  }

  @Override
  public void trace(String moment, long value) {}

  @Override
  public void append(String file, byte[] bytes) {
    byte[] before = files.getOrDefault(file, new byte[0]);
    byte[] after = Arrays.copyOf(before, before.length + bytes.length);
    System.arraycopy(bytes, 0, after, before.length, bytes.length);
    files.put(file, after);
  }

  @Override
  public void truncate(String file, long size) {
    files.computeIfPresent(file, (_, bytes) -> Arrays.copyOf(bytes, (int) size));
  }

  @Override
  public void rename(String from, String to) {
    byte[] bytes = files.remove(from);
    if (bytes != null) {
      files.put(to, bytes);
    }
  }

  @Override
  public void delete(String file) {
    files.remove(file);
  }

  @Override
  public long sync(String file) {
    return syncDirectory();
  }

  @Override
  public long syncDirectory() {
    syncs.add(++nextId);
    return nextId;
  }

  @Override
  public List<String> list() {
    return List.copyOf(files.keySet());
  }

  @Override
  public long size(String file) {
    byte[] bytes = files.get(file);
    return bytes == null ? -1 : bytes.length;
  }

  @Override
  public byte[] read(String file, long offset, int length) {
    byte[] bytes = files.getOrDefault(file, new byte[0]);
    int from = (int) Math.min(offset, bytes.length);
    return Arrays.copyOfRange(bytes, from, Math.min(bytes.length, from + length));
  }
}
