package dev.assay.checker.situation;

import dev.assay.checker.history.Actor;
import dev.assay.checker.history.Entry;
import dev.assay.checker.history.EntryType;
import dev.assay.checker.history.Events;
import dev.assay.checker.invariant.NodeState;
import dev.assay.checker.lease.LeaseClaims;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Writes the history of three nodes, of which n1 leads. Client 0 uses n1, and so on. */
final class Story {
  private static final List<String> NODES = List.of("n1", "n2", "n3");

  final List<Entry> entries = new ArrayList<>();
  private final Map<Long, String> kinds = new HashMap<>();
  private long millis;
  private long faults;
  private @Nullable Object nextValue;

  private Story(String workload, List<String> operations, Map<String, Object> more) {
    Map<String, Object> run = new HashMap<>(more);
    run.putAll(Map.of("workload", workload, "kinds", operations, "nodes", NODES));
    run.putAll(Map.of("concurrency", 3L, Events.FAILOVER, 5_000L));
    event(Events.RUN, run);
    leads("n1");
  }

  static Story of(String workload, String... operations) {
    return new Story(workload, List.of(operations), Map.of());
  }

  /** The lease lasts for 1 s, and a holder must notice its end within 1 s. */
  static Story ofLocks() {
    var lease = new LeaseClaims(1_000, 1_000, false, false, false);
    return new Story("lock", List.of("acquire"), Map.of(Events.LEASE, lease.toValue(5_000)));
  }

  Story after(long more) {
    millis += more;
    return this;
  }

  /** Gives the next entry of a client this field. */
  Story with(String name, Object value) {
    nextValue = Map.of(name, value);
    return this;
  }

  Story leads(String node) {
    return event(Events.LEADER, Map.of("node", node));
  }

  Story state(String node, String name, String value) {
    Object state = NodeState.toValue(false, Map.of(name, value));
    return add(Entry.line(0, EntryType.EVENT, new Actor.Node(node), Events.STATE, state));
  }

  Story event(String f, Map<String, ?> value) {
    return add(Entry.line(0, EntryType.EVENT, new Actor.Nemesis(), f, value));
  }

  Story ok(int client, String f, String key) {
    return ask(client, f, key).answer(client, EntryType.OK, f, key, null);
  }

  Story ask(int client, String f, String key) {
    return answer(client, EntryType.INVOKE, f, key, null);
  }

  Story answer(int client, EntryType type, String f, String key, @Nullable String error) {
    Entry entry = Entry.line(0, type, new Actor.Client(client), f, nextValue);
    nextValue = null;
    return add(entry.withKey(key).withNode(NODES.get(client)).withError(error));
  }

  Story inject(String kind, String... nodes) {
    return inject(kind, Map.of(), Map.of("nodes", List.of(nodes), "proven", true));
  }

  Story hit(String kind, long client) {
    return inject(kind, Map.of("clients", List.of(client)), Map.of("proven", true));
  }

  Story cutOff(String node) {
    List<List<String>> links = new ArrayList<>();
    NODES.stream()
        .filter(other -> !other.equals(node))
        .forEach(other -> links.addAll(List.of(List.of(node, other), List.of(other, node))));
    return inject("partition-one", Map.of(), Map.of("links", links, "proven", true));
  }

  Story inject(String kind, Map<String, Object> asked, Map<String, Object> proof) {
    kinds.put(++faults, kind);
    return nemesis(faults, "begin", asked, proof);
  }

  /** Heals the latest fault that is not healed. */
  Story heal() {
    return heal(Map.of("proven", true));
  }

  Story heal(Map<String, Object> proof) {
    long id = kinds.keySet().stream().max(Long::compare).orElseThrow();
    nemesis(id, "end", Map.of(), proof);
    kinds.remove(id);
    return this;
  }

  private Story nemesis(
      long id, String phase, Map<String, Object> asked, Map<String, Object> proof) {
    for (EntryType type : List.of(EntryType.INVOKE, EntryType.INFO)) {
      Map<String, Object> fields = new HashMap<>(type == EntryType.INVOKE ? asked : proof);
      fields.putAll(Map.of("fault", id, "phase", phase));
      add(Entry.line(0, type, new Actor.Nemesis(), kinds.getOrDefault(id, ""), fields));
    }
    return this;
  }

  private Story add(Entry entry) {
    entries.add(entry.withIndex(entries.size()).withTime(++millis * 1_000_000));
    return this;
  }

  Set<String> situations() {
    return SituationRecogniser.count(entries).keySet();
  }

  SituationRecogniser live() {
    SituationRecogniser recogniser = new SituationRecogniser();
    entries.forEach(recogniser::accept);
    return recogniser;
  }

  boolean isDecided(Situation.Who who) {
    return live().isDecided(who, Situation.Place.ANY, millis * 1_000_000);
  }
}
