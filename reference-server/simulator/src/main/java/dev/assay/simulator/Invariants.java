package dev.assay.simulator;

import dev.assay.server.client.ClientReply;
import dev.assay.server.tree.Result;
import dev.assay.server.tree.Stat;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * What must hold inside, whatever clients see; looked at after each event:
 *
 * <ul>
 *   <li>an epoch has one leader;
 *   <li>all nodes, in all their incarnations, apply one sequence of entries, equal in content,
 *       without gap or repetition, and nothing that was applied is taken back;
 *   <li>what was applied anywhere is durable on a quorum, by what the bytes on their disks say, and
 *       no client is told of more than that;
 *   <li>in each node's log entries follow one another, the epochs grow, and the current epoch is
 *       not above the accepted one; after a power loss at any moment the node could start;
 *   <li>equal positions mean equal states: at every so many entries, fewer times while the state is
 *       large, after each restoration, at the end, and in all snapshots; and what a node keeps of
 *       sessions and watches fits its state;
 *   <li>the log waits for no snapshot on its way to the disk;
 *   <li>no node ends itself, unless its disk let it down; one that holds more than it has memory
 *       for does.
 * </ul>
 */
public final class Invariants implements DeliveryListener, Ensemble.Observer {
  private static final int MOST_KEPT = 20;
  private final boolean on;
  private final List<String> broken = new ArrayList<>();
  private final DeliveryOrder order = new DeliveryOrder(this::broken);
  private final List<DurableHistory> voters = new ArrayList<>();
  private final StateSamples samples = new StateSamples();
  private final TreeMap<Integer, Program> programs = new TreeMap<>();
  private final TreeMap<Long, String> leaders = new TreeMap<>();

  public Invariants() {
    this(true);
  }

  /**
   * @param on whether to look at anything
   */
  public Invariants(boolean on) {
    this.on = on;
  }

  /** Watches an ensemble whose nodes were not booted yet. */
  public void watch(Ensemble ensemble) {
    ensemble.observe(this);
    for (String node : on ? ensemble.names() : List.<String>of()) {
      boolean votes = ensemble.voters().contains(node);
      Runnable lost =
          votes ? () -> requireQuorum(node, " has lost something that was durable") : () -> {};
      var history = new DurableHistory(ensemble.node(node).simDisk(), node, this::broken, lost);
      if (votes) {
        voters.add(history);
      }
    }
  }

  /**
   * An applied entry may have been acknowledged, so it must stay on the disks of a quorum of
   * voters. The newest one stands for all before it.
   */
  private void requireQuorum(String node, String event) {
    long newest = order.lastPosition();
    long holders = voters.stream().filter(each -> each.holds(newest, order.lastContent())).count();
    if (newest > 0 && holders <= voters.size() / 2) {
      broken(
          "0x%x is durable on %d of %d nodes only when %s%s"
              .formatted(newest, holders, voters.size(), node, event));
    }
  }

  /** The run is over: looks once more at the state of every node that is up. */
  public void end(Ensemble ensemble) {
    for (String name : ensemble.names()) {
      long bytes = ensemble.node(name).simDisk().log().delayOfLog();
      if (on && bytes > 0) {
        broken("the log of %s has waited for %d bytes of a snapshot".formatted(name, bytes));
      }
    }
    programs.forEach((node, program) -> {
      if (ensemble.node(node).up()) {
        samples.sampled(node, program.status().position(), program);
      }
    });
  }

  /** What was found broken, one sentence each; the first ones. */
  public List<String> broken() {
    return List.copyOf(broken);
  }

  private void broken(String what) {
    if (broken.size() < MOST_KEPT) {
      broken.add(what);
    }
  }

  @Override
  public void begun(int node, Program program) {
    if (on) {
      order.begun(node);
      programs.put(node, program);
    }
  }

  @Override
  public void delivered(int node, long position, byte[] entry) {
    if (on && order.delivered(node, position, DurableHistory.checksum(entry))) {
      requireQuorum(Ensemble.name(node), " applies it");
    }
  }

  @Override
  public void applied(int node, long position) {
    @Nullable Program program = programs.get(node);
    if (on && program != null && samples.due(position, order.countThrough(position), program)) {
      samples.sampled(node, position, program);
    }
  }

  @Override
  public void restored(int node, long position, int content) {
    if (on) {
      order.restored(node, position);
      samples.snapshot(node, position, content);
      @Nullable Program program = programs.get(node);
      if (program != null) {
        samples.sampled(node, position, program);
      }
    }
  }

  @Override
  public void captured(int node, long position, int content) {
    if (on) {
      samples.snapshot(node, position, content);
    }
  }

  @Override
  public void traced(String node, String moment, long value) {
    if (on && moment.equals("leader-established")) {
      String before = leaders.putIfAbsent(value, node);
      if (before != null) {
        broken("epoch %d is led by %s and by %s".formatted(value, before, node));
      }
    }
  }

  @Override
  public void replied(String node, ClientReply reply) {
    if (!on || newest(reply, 0) <= order.lastPosition()) {
      return;
    }
    @Nullable Program program = programs.get(Ensemble.number(node));
    long newest = newest(reply, program == null ? 0 : program.zxidOffset());
    if (newest > order.lastPosition()) {
      broken(
          "%s tells a client of 0x%x, and nothing above 0x%x was applied anywhere"
              .formatted(node, newest, order.lastPosition()));
    }
  }

  @Override
  public void halted(String node, String reason, boolean provoked) {
    if (on && !provoked) {
      broken(node + " has ended itself: " + reason);
    }
  }

  /** The newest position that a reply reveals. Zxids in a stat are {@code offset} higher. */
  private static long newest(ClientReply reply, long offset) {
    return switch (reply) {
      case ClientReply.Answer answer ->
          Math.max(answer.position(), newest(answer.result()) - offset);
      case ClientReply.Pong pong -> pong.position();
      case ClientReply.WatchFired fired -> fired.position();
      case ClientReply.Connected _, ClientReply.SessionExpired _, ClientReply.Authenticated _ -> 0;
    };
  }

  private static long newest(Result result) {
    return switch (result) {
      case Result.Created created -> newest(created.stat());
      case Result.DataSet set -> newest(set.stat());
      case Result.Existing existing -> newest(existing.stat());
      case Result.Data data -> newest(data.stat());
      case Result.Children children -> newest(children.stat());
      case Result.AclRead read -> newest(read.stat());
      case Result.Several several ->
          several.results().stream().mapToLong(Invariants::newest).max().orElse(0);
      case Result.MultiDone done ->
          done.results().stream().mapToLong(Invariants::newest).max().orElse(0);
      case Result.Failed _,
          Result.Deleted _,
          Result.Checked _,
          Result.MultiFailed _,
          Result.SessionCreated _,
          Result.SessionAttached _,
          Result.SessionClosed _,
          Result.Count _,
          Result.Ephemerals _,
          Result.Identities _,
          Result.Synced _,
          Result.WatchesSet _ ->
          0;
    };
  }

  private static long newest(Stat stat) {
    return Math.max(Math.max(stat.czxid(), stat.mzxid()), stat.pzxid());
  }

  /**
   * What is known of the state at some positions: its digest, and the content of snapshots. Nodes
   * that have applied the same have the same state.
   */
  final class StateSamples {
    /** Entries between two positions at which every node's state is looked at, at least. */
    static final int EVERY = 512;

    /** As many items of a state are looked at for each entry, at most: or a long run never ends. */
    private static final int ITEMS_PER_ENTRY = 2;

    private final TreeMap<Long, Known> digests = new TreeMap<>();
    private final TreeMap<Long, Known> snapshots = new TreeMap<>();

    private long lastPosition;
    private long lastCount;

    private record Known(long sum, int node) {}

    /**
     * Whether the state at a position is to be looked at. The first node that gets there decides
     * for all of them.
     *
     * @param count how many entries lead to the position
     */
    boolean due(long position, long count, Program program) {
      if (count % EVERY != 0) {
        return false;
      }
      boolean first = position > lastPosition;
      if (first && (count - lastCount) * ITEMS_PER_ENTRY >= program.stateSize()) {
        lastPosition = position;
        lastCount = count;
        return true;
      }
      return digests.containsKey(position);
    }

    /** A node's state at a position. */
    void sampled(int node, long position, Program program) {
      compare(digests, "state", node, position, program.digest());
      for (String wrong : program.inconsistencies()) {
        broken("n%d at 0x%x: %s".formatted(node, position, wrong));
      }
    }

    /** A snapshot that a node has taken or taken up. */
    void snapshot(int node, long position, int content) {
      compare(snapshots, "snapshot", node, position, content);
    }

    private void compare(Map<Long, Known> known, String what, int node, long position, long sum) {
      Known before = known.putIfAbsent(position, new Known(sum, node));
      if (before != null && before.sum() != sum) {
        broken(
            "at 0x%x the %s of n%d is another than that of n%d"
                .formatted(position, what, node, before.node()));
      }
    }
  }

  /**
   * The one order in which entries are applied: whatever a node applies first makes it longer, and
   * every other node, in each of its incarnations, must follow it without a gap, with the same
   * content.
   */
  static final class DeliveryOrder {
    private final Consumer<String> broken;
    private final TreeMap<Integer, Cursor> cursors = new TreeMap<>();
    private long[] positions = new long[64];
    private int[] contents = new int[64];
    private int size;

    /** How far one incarnation of a node has come. */
    private static final class Cursor {
      private int next;
      private long applied;
    }

    DeliveryOrder(Consumer<String> broken) {
      this.broken = broken;
    }

    /** The newest position that was applied anywhere; 0 at first. */
    long lastPosition() {
      return size == 0 ? 0 : positions[size - 1];
    }

    /** The checksum of what stands there. */
    int lastContent() {
      return size == 0 ? 0 : contents[size - 1];
    }

    /** How many positions there are up to one that was applied. */
    int countThrough(long position) {
      int index = Arrays.binarySearch(positions, 0, size, position);
      return index >= 0 ? index + 1 : -index - 1;
    }

    void begun(int node) {
      cursors.put(node, new Cursor());
    }

    /** A node applies an entry; says whether it is the first to do so. */
    boolean delivered(int node, long position, int content) {
      Cursor cursor = cursors.computeIfAbsent(node, _ -> new Cursor());
      if (position <= cursor.applied) {
        broken.accept("n%d applies 0x%x after 0x%x".formatted(node, position, cursor.applied));
      }
      cursor.applied = position;
      if (cursor.next == size && position > lastPosition()) {
        add(position, content);
        cursor.next = size;
        return true;
      }
      follow(node, cursor, position, content);
      return false;
    }

    private void follow(int node, Cursor cursor, long position, int content) {
      if (cursor.next >= size || positions[cursor.next] != position) {
        broken.accept(
            "n%d applies 0x%x where another node applied %s"
                .formatted(node, position, at(cursor.next)));
        cursor.next = countThrough(position);
      } else {
        if (contents[cursor.next] != content) {
          broken.accept(
              "n%d applies at 0x%x something else than another node did".formatted(node, position));
        }
        cursor.next++;
      }
    }

    /** A node has taken up a snapshot of a position. */
    void restored(int node, long position) {
      Cursor cursor = cursors.computeIfAbsent(node, _ -> new Cursor());
      if (position < cursor.applied) {
        broken.accept(
            "n%d goes back from 0x%x to a snapshot at 0x%x"
                .formatted(node, cursor.applied, position));
      }
      if (Arrays.binarySearch(positions, 0, size, position) < 0) {
        broken.accept(
            "n%d takes up a snapshot at 0x%x, which no node has applied".formatted(node, position));
      }
      cursor.applied = position;
      cursor.next = countThrough(position);
    }

    private String at(int index) {
      return index < size ? "0x%x".formatted(positions[index]) : "nothing yet";
    }

    private void add(long position, int content) {
      if (size == positions.length) {
        positions = Arrays.copyOf(positions, size * 2);
        contents = Arrays.copyOf(contents, size * 2);
      }
      positions[size] = position;
      contents[size] = content;
      size++;
    }
  }
}
