package dev.assay.report.history;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonProperty;
import dev.assay.checker.history.Actor;
import dev.assay.checker.history.Entry;
import dev.assay.checker.history.Events;
import dev.assay.core.run.TracedEvent;
import dev.assay.report.text.Wording;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The periods of a run in which a node was seen as leader, and in which it was down. The {@code
 * group} of a node that clients use is empty.
 */
public record NodeStory(String name, String group, List<Reign> reigns, List<Down> downs) {

  /** A period in which the node was seen as leader, or claimed to lead. */
  public record Reign(long from, long to, @JsonIgnore List<String> epochs) {
    /** The epochs as text; empty if the node reported none. */
    @JsonProperty
    public String epoch() {
      return String.join(", ", epochs);
    }
  }

  /** From a node's death until it was started again. */
  public record Down(long from, long to, boolean provoked, String detail) {}

  /** The timelines of all nodes that the history mentions, sorted by group and name. */
  public static List<NodeStory> of(RunHistory history) {
    Narrator narrator = new Narrator(history.end());
    history.groups().forEach((group, names) -> names.forEach(name -> narrator.node(name, group)));
    List<Entry> crashes = Events.crashes(history.events());
    for (Entry event : history.events()) {
      if (event.actor() instanceof Actor.Node(String name)) {
        narrator.hear(event, narrator.node(name).name);
      } else if (crashes.contains(event)) {
        narrator.crash(event, ComputedCrashes.nodes(history.events()));
      }
    }
    narrator.finish();
    for (Operation operation : history.operations()) {
      String name = operation.node();
      if (name != null) {
        narrator.node(name);
      }
    }
    history.faults().forEach(fault -> fault.nodes().forEach(narrator::node));
    return narrator.nodes.values().stream().sorted(Comparator.comparing(NodeStory::group)).toList();
  }

  /**
   * The same, but each node leads for as long as its own {@code states} say so. The history's
   * events name only the newest leader, and so hide a deposed one that still claims to lead.
   */
  public static List<NodeStory> of(RunHistory history, List<TracedEvent> states) {
    return of(history).stream().map(node -> node.claiming(states, history.end())).toList();
  }

  private NodeStory claiming(List<TracedEvent> states, long runEnd) {
    List<TracedEvent> own = states.stream().filter(it -> it.node().equals(name)).toList();
    if (own.stream().noneMatch(NodeStory::leads)) {
      return this;
    }
    // A long run keeps only its latest states.
    long known = own.getFirst().time();
    List<Reign> claims = new ArrayList<>();
    reigns.stream()
        .filter(it -> it.from < known)
        .forEach(it -> claims.add(new Reign(it.from, Math.min(it.to, known), it.epochs)));
    for (int at = 0; at < own.size(); at++) {
      if (leads(own.get(at))) {
        long from = own.get(at).time();
        long death =
            downs.stream().mapToLong(Down::from).filter(it -> it >= from).min().orElse(runEnd);
        while (at + 1 < own.size() && leads(own.get(at + 1)) && own.get(at + 1).time() < death) {
          at++;
        }
        long to =
            Math.max(from, Math.min(death, at + 1 < own.size() ? own.get(at + 1).time() : runEnd));
        claims.add(new Reign(from, to, epochs(from, to)));
      }
    }
    return new NodeStory(name, group, claims, downs);
  }

  private static boolean leads(TracedEvent state) {
    return state.subject().equals("leader") || state.subject().equals("standalone");
  }

  private List<String> epochs(long from, long to) {
    return reigns.stream()
        .filter(it -> it.from < to && it.to > from)
        .flatMap(it -> it.epochs.stream())
        .distinct()
        .toList();
  }

  /** The reign at that time. */
  public Optional<Reign> reignAt(long nanos) {
    return reigns.stream().filter(it -> it.from <= nanos && nanos < it.to).findFirst();
  }

  /** Builds the timelines from the events, in order. */
  private static final class Narrator {
    private final long runEnd;
    private final Map<String, NodeStory> nodes =
        new TreeMap<>(Comparator.comparingInt(String::length).thenComparing(name -> name));
    private final Map<String, Entry> dead = new TreeMap<>();
    private @Nullable String leader;
    private long leaderSince;
    private String epoch = "";

    Narrator(long runEnd) {
      this.runEnd = runEnd;
    }

    void hear(Entry event, String node) {
      switch (event.f()) {
        case "leader" -> lead(event, node);
        case "died" -> {
          if (node.equals(leader)) {
            dethrone(event.time());
          }
          dead.put(node, event);
        }
        case "started" -> revive(node, event.time());
        default -> {}
      }
    }

    void crash(Entry event, List<String> all) {
      dethrone(event.time());
      Entry death = event.withValue(Map.of("provoked", true, "detail", "a computed crash"));
      all.forEach(node -> dead.put(node, death));
    }

    private void lead(Entry event, String node) {
      String seenEpoch = Wording.shortened(Events.epoch(event), 40);
      if (node.equals(leader) && seenEpoch.equals(epoch)) {
        return;
      }
      dethrone(event.time());
      leader = node;
      leaderSince = event.time();
      epoch = seenEpoch;
    }

    private void dethrone(long now) {
      if (leader != null) {
        node(leader)
            .reigns
            .add(new Reign(leaderSince, now, epoch.isEmpty() ? List.of() : List.of(epoch)));
        leader = null;
      }
    }

    private void revive(String node, long now) {
      Entry death = dead.remove(node);
      if (death != null) {
        boolean provoked = Boolean.TRUE.equals(FaultEpisode.field(death, "provoked"));
        Object detail = FaultEpisode.field(death, "detail");
        node(node).downs.add(new Down(death.time(), now, provoked, Wording.value(detail)));
      }
    }

    void finish() {
      dethrone(runEnd);
      List.copyOf(dead.keySet()).forEach(node -> revive(node, runEnd));
    }

    NodeStory node(String name) {
      return node(name, "");
    }

    NodeStory node(String name, String group) {
      return nodes.computeIfAbsent(
          name, _ -> new NodeStory(name, group, new ArrayList<>(), new ArrayList<>()));
    }
  }
}
