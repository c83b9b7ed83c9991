package dev.assay.checker.situation;

import dev.assay.checker.history.Actor;
import dev.assay.checker.history.Entry;
import dev.assay.checker.history.EntryType;
import dev.assay.checker.history.Events;
import dev.assay.checker.invariant.NodeState;
import dev.assay.checker.lease.LockStates;
import dev.assay.checker.lease.LockStates.Hold;
import dev.assay.checker.situation.Situation.Place;
import dev.assay.checker.situation.Situation.Who;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Follows a history, and knows each client's state and each node's role. */
final class Cast {
  private final RunFacts run;
  private final LockStates locks;
  private final Map<Integer, Hold> holds = new HashMap<>();

  /** Each client's latest invocation or completion. */
  private final SortedMap<Integer, Entry> latest = new TreeMap<>();

  private final Set<String> former = new HashSet<>();
  private final Set<String> restored = new HashSet<>();
  private List<String> voters;
  private String leader = "";

  /** Passes each hold to {@code granted}. */
  Cast(RunFacts run, Consumer<Hold> granted) {
    this.run = run;
    this.voters = run.nodes();
    this.locks =
        new LockStates(run.clients(), granted.andThen(hold -> holds.put(hold.client(), hold)));
  }

  void accept(Entry entry) {
    if (run.holders()) {
      locks.accept(entry);
    }
    if (entry.type() != EntryType.EVENT) {
      if (client(entry) != Part.NO_CLIENT) {
        latest.put(client(entry), entry);
      }
    } else if (entry.f().equals(Events.LEADER)) {
      String next = String.valueOf(Events.fields(entry).get("node"));
      if (!next.equals(leader)) {
        former.add(leader);
      }
      leader = next;
    } else if (entry.f().equals(Events.STATE)) {
      String count = NodeState.of(entry).values().getOrDefault(NodeState.SNAPSHOTS_INSTALLED, "");
      if (count.matches("[1-9]\\d*")) {
        restored.add(entry.actor().toString());
      }
    } else if (entry.f().equals(Events.VOTERS)) {
      voters = Events.texts(Events.fields(entry), "nodes");
    } else if (entry.f().equals(Events.RUN) && Events.fields(entry).containsKey(Events.VOTERS)) {
      voters = Events.texts(Events.fields(entry), Events.VOTERS);
    }
  }

  /** The client whose entry this is. Observers belong to none. */
  int client(Entry entry) {
    return entry.actor() instanceof Actor.Client(int process, _)
            && process < Actor.Client.FIRST_OBSERVER
        ? process % run.clients()
        : Part.NO_CLIENT;
  }

  /** The latest node that was seen to lead; empty if the nodes report none. */
  String leader() {
    return leader;
  }

  /** Whether the leader has led before its predecessor did. */
  boolean leaderHasReturned() {
    return former.contains(leader);
  }

  boolean leaderHasInstalledSnapshot() {
    return restored.contains(leader);
  }

  List<String> voters() {
    return voters;
  }

  List<Part> clients() {
    return latest.entrySet().stream().map(it -> client(it.getKey(), it.getValue())).toList();
  }

  /** The state of a client that has begun an operation. */
  Who who(int client) {
    return client(client, Objects.requireNonNull(latest.get(client))).who();
  }

  List<Part> nodes() {
    return run.nodes().stream().map(node -> Part.ofNode(node, place(node))).toList();
  }

  private Part client(int client, Entry last) {
    String node = String.valueOf(last.node());
    @Nullable Hold hold = holds.get(client);
    hold = hold != null && hold.end() == LockStates.End.OPEN ? hold : null;
    Who who = hold != null ? Who.HOLDER : state(client, last);
    String lock = who == Who.CLIENT ? "" : hold != null ? hold.key() : String.valueOf(last.key());
    return new Part(client, who, node, run.pinned() ? place(node) : Place.ANY, lock, hold);
  }

  private Who state(int client, Entry last) {
    if (!run.holders()) {
      return Who.CLIENT;
    }
    boolean open = last.type() == EntryType.INVOKE;
    if (open && LockStates.RELEASES.contains(last.f())) {
      return Who.RELEASER;
    }
    if (open && LockStates.REQUESTS.contains(last.f()) && !locks.isFull(last)) {
      return Who.ACQUIRER;
    }
    return locks.waiters().contains(client) ? Who.WAITER : Who.CLIENT;
  }

  private Place place(String node) {
    if (leader.isEmpty() || !voters.contains(node)) {
      return Place.ANY;
    }
    return node.equals(leader) ? Place.LEADER : Place.FOLLOWER;
  }
}
