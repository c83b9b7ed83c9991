package dev.assay.checker.run;

import dev.assay.checker.history.Actor;
import dev.assay.checker.history.Entry;
import dev.assay.checker.history.EntryType;
import dev.assay.checker.history.Events;
import dev.assay.checker.history.Voters;
import dev.assay.checker.run.AnsweredOperations.AskedNode;
import dev.assay.checker.run.MajorityWindows.FaultMoment;
import dev.assay.history.fault.FaultFields;
import dev.assay.history.fault.FaultKind;
import dev.assay.history.fault.NemesisEntry;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Follows a history line by line and records which failovers it has tested. A node is tested once a
 * proven fault has removed it from a healthy cluster and the remaining majority has answered an
 * operation meanwhile. Failover is tested when that has happened to the leader or, if no leader is
 * known, to every node. The runner uses this to hold and add faults, and {@link ProgressChecker} to
 * check that it did.
 */
public final class FailoverCoverage {
  private static final int MOST_LEADERS = 64;

  /** Fewer voters cannot lose one. */
  private static final int LEAST_VOTERS = 3;

  private final AskedNode whereabouts = new AskedNode();
  private final Map<Actor, Asked> open = new HashMap<>();

  /** The invocations of unfinished faults, by fault id. */
  private final Map<Object, Entry> active = new HashMap<>();

  private final Set<Object> ending = new HashSet<>();
  private final Map<Object, Removal> removals = new HashMap<>();
  private final NavigableMap<Long, String> leaders = new TreeMap<>();
  private final Set<String> tested = new HashSet<>();
  private final Set<String> withClients = new HashSet<>();
  private final Set<String> servingSinceHeal = new HashSet<>();
  private List<String> voters = List.of();
  private List<String> targets = List.of();
  private Set<String> otherNodes = Set.of();
  private int nodes;
  private boolean registers;
  private boolean leaderTested;
  private boolean crashed;
  private long lastHealLine;

  private record Asked(long index, @Nullable String node) {}

  /** A proven fault that is in effect, and has removed a minority or is a partial partition. */
  public static final class Removal {
    private final Set<String> nodes;
    private final boolean ofLeader;
    private final long provenIndex;

    /** Whether the majority was serving before, and no other fault has overlapped. */
    private boolean undisturbed;

    private long servedNanos = -1;
    private long waitingSinceNanos = -1;

    private Removal(Set<String> nodes, boolean ofLeader, long provenIndex) {
      this.nodes = nodes;
      this.ofLeader = ofLeader;
      this.provenIndex = provenIndex;
    }

    /** Whether it has removed no node, so that an answer from any node counts. */
    public boolean isPartial() {
      return nodes.isEmpty();
    }

    /** When the majority last answered an operation invoked during the fault; -1 if never. */
    public long servedNanos() {
      return servedNanos;
    }

    /**
     * When the majority first got a request after its last answer, another fault's last step or a
     * harness stall; -1 if it got none. The failover time counts from then.
     */
    public long waitingSinceNanos() {
      return waitingSinceNanos;
    }
  }

  public void accept(Entry entry) {
    if (entry.actor() instanceof Actor.Client) {
      client(entry);
    } else if (entry.type() == EntryType.EVENT) {
      event(entry, Events.fields(entry));
    } else if (NemesisEntry.of(entry).isOfAction()) {
      removals.values().forEach(each -> each.waitingSinceNanos = -1);
    } else if (NemesisEntry.of(entry) != NemesisEntry.OTHER
        && Events.fields(entry).get(FaultFields.FAULT) instanceof Long fault) {
      fault(fault, entry);
    }
  }

  private void event(Entry entry, Map<?, ?> fields) {
    switch (entry.f()) {
      case Events.RUN -> {
        voters = Voters.atStart(fields);
        nodes = Events.texts(fields, "nodes").size();
        otherNodes = RecordedFault.otherNodes(fields);
        targets = Events.texts(fields, Events.FAILOVER_TEST);
        registers = AnsweredOperations.ofRegisters(fields);
      }
      case Events.VOTERS -> voters = Voters.after(entry);
      case Events.LEADER -> {
        leaders.put(entry.time(), String.valueOf(fields.get("node")));
        if (leaders.size() > MOST_LEADERS) {
          leaders.pollFirstEntry();
        }
      }
      case Events.DIED -> crashed |= !Boolean.TRUE.equals(fields.get("provoked"));
      case Events.LATE -> removals.values().forEach(each -> each.waitingSinceNanos = -1);
      default -> {}
    }
  }

  private void fault(Long id, Entry entry) {
    for (Removal other : removals.values()) {
      other.waitingSinceNanos = -1;
      other.undisturbed = false;
    }
    boolean begins = FaultFields.BEGIN.equals(Events.fields(entry).get(FaultFields.PHASE));
    if (!begins) {
      lastHealLine = entry.index();
      servingSinceHeal.clear();
    }
    Entry invoked = active.get(id);
    if (begins && entry.type() == EntryType.INVOKE) {
      active.put(id, entry);
    } else if (begins && invoked != null && !ending.contains(id)) {
      removal(RecordedFault.all(List.of(invoked, entry), otherNodes).getFirst(), entry)
          .ifPresent(removal -> removals.put(id, removal));
    } else if (!begins && entry.type() == EntryType.INVOKE) {
      ending.add(id);
      removals.remove(id);
    } else if (!begins) {
      ending.remove(id);
      active.remove(id);
    }
  }

  private Optional<Removal> removal(RecordedFault fault, Entry proof) {
    if (PartialPartitions.is(fault, voters)) {
      return Optional.of(new Removal(Set.of(), false, proof.index()));
    }
    List<String> rest = new ArrayList<>(voters);
    rest.removeAll(fault.nodes);
    FaultMoment moment = new FaultMoment(fault);
    moment.stage = FaultMoment.Stage.ACTIVE;
    if (fault.nodes.isEmpty()
        || rest.size() <= voters.size() / 2
        || moment.harms(rest)
        || !fault.nodes.stream().allMatch(node -> moment.keepsOut(node, rest))) {
      return Optional.empty();
    }
    Map.Entry<Long, String> leader = leaders.floorEntry(fault.begunNanos());
    boolean ofLeader =
        fault.is(FaultKind::hitsLeader)
            || (leader != null && fault.nodes.contains(leader.getValue()));
    Removal removal = new Removal(fault.nodes, ofLeader, proof.index());
    rest.retainAll(withClients);
    removal.undisturbed =
        active.size() == 1 && (lastHealLine == 0 || servingSinceHeal.containsAll(rest));
    return Optional.of(removal);
  }

  private void client(Entry entry) {
    String node = whereabouts.next(entry);
    if (entry.type() == EntryType.INVOKE) {
      open.put(entry.actor(), new Asked(entry.index(), node));
      if (node != null) {
        withClients.add(node);
        removals.values().stream()
            .filter(each -> each.waitingSinceNanos < 0 && isOfMajority(node, each))
            .forEach(each -> each.waitingSinceNanos = entry.time());
      }
    } else if (entry.type().completes()) {
      Asked asked = open.remove(entry.actor());
      if (asked != null && asked.node() != null && AnsweredOperations.isAnswer(entry, registers)) {
        answered(asked.node(), asked.index(), entry.time());
      }
    }
  }

  private void answered(String node, long invokedIndex, long nanos) {
    if (invokedIndex > lastHealLine) {
      servingSinceHeal.add(node);
    }
    for (Removal removal : removals.values()) {
      if (isOfMajority(node, removal)) {
        removal.waitingSinceNanos = -1;
        if (invokedIndex > removal.provenIndex) {
          removal.servedNanos = nanos;
          if (removal.undisturbed) {
            tested.addAll(removal.nodes);
            leaderTested |= removal.ofLeader;
          }
        }
      }
    }
  }

  private boolean isOfMajority(String node, Removal removal) {
    return voters.contains(node) && !removal.nodes.contains(node);
  }

  /** The nodes that must still be removed; empty once failover is tested. */
  public List<String> untested() {
    if (voters.size() < LEAST_VOTERS && voters.size() < nodes) {
      return List.of();
    }
    boolean enough = leaderTested || tested.containsAll(voters);
    List<String> wanted = new ArrayList<>(targets);
    if (!enough && leaders.isEmpty()) {
      wanted.addAll(voters);
    }
    wanted.removeAll(tested);
    return wanted.isEmpty() && !enough
        ? List.of(leaders.lastEntry().getValue())
        : wanted.stream().distinct().toList();
  }

  /** The removal by this fault, if no other fault is under way. */
  public Optional<Removal> soleRemoval(long fault) {
    return active.size() == 1 ? Optional.ofNullable(removals.get(fault)) : Optional.empty();
  }

  /** Whether every node that has clients has answered one since the last fault was healed. */
  public boolean allServe() {
    return servingSinceHeal.containsAll(withClients);
  }

  /** Whether any node has answered a client since the last fault was healed. */
  public boolean someServe() {
    return !servingSinceHeal.isEmpty();
  }

  /** Whether a node has died unprovoked; the next removal might then take a majority away. */
  public boolean crashed() {
    return crashed;
  }
}
