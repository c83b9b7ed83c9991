package dev.assay.report.history;

import dev.assay.checker.history.Actor;
import dev.assay.checker.history.Entry;
import dev.assay.checker.history.Events;
import dev.assay.report.text.Wording;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The periods of a run in which a node was seen as leader, and in which it was down. The {@code
 * group} of a node that clients use is empty.
 */
public record NodeStory(String name, String group, List<Reign> reigns, List<Down> downs) {

  /** From when a leader was first seen until another was, or until it died. */
  public record Reign(long from, long to, String epoch) {}

  /** From a node's death until it was started again. */
  public record Down(long from, long to, boolean provoked, String detail) {}

  /** The timelines of all nodes that the history mentions, sorted by group and name. */
  public static List<NodeStory> of(RunHistory history) {
    Narrator narrator = new Narrator(history.end());
    history.groups().forEach((group, names) -> names.forEach(name -> narrator.node(name, group)));
    for (Entry event : history.events()) {
      if (event.actor() instanceof Actor.Node(String name)) {
        narrator.hear(event, narrator.node(name).name);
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
        node(leader).reigns.add(new Reign(leaderSince, now, epoch));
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
