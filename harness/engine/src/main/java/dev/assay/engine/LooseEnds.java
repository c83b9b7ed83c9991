package dev.assay.engine;

import dev.assay.core.fault.PlannedFault;
import dev.assay.core.plan.Cue;
import dev.assay.core.plan.PlanCodec;
import dev.assay.core.plan.Role;
import dev.assay.history.fault.FaultKind;
import dev.assay.history.fault.Parameters;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Finds the roles and cues of stretches that refer to a fault or a cue that no earlier step has.
 */
public final class LooseEnds {
  private static final List<String> CHANGE = List.of(FaultKind.MEMBERSHIP.word());
  private static final List<String> WATCH = List.of("watch", "disk", "rename");

  /** For each such role or cue, the faults or cues of which one must precede it. */
  private static final Map<String, List<String>> NEEDS =
      Map.ofEntries(
          Map.entry(Role.MEMBER.name(), CHANGE),
          Map.entry(Role.ACTOR.name(), WATCH),
          Map.entry(Role.PEER.name(), WATCH),
          Map.entry(Role.OTHER.name(), WATCH),
          Map.entry(Cue.EVENT.text(), WATCH),
          Map.entry(Cue.ONLY_AT_EVENT.text(), WATCH),
          Map.entry(Cue.CHANGED.text(), CHANGE),
          Map.entry(Cue.ACTED.text(), List.of(FaultKind.ACTION.word())),
          Map.entry(Cue.RECONNECTED.text(), List.of(FaultKind.DEAD_CONNECTION.word())),
          Map.entry(Cue.ANSWERS.text(), List.of(Cue.PATIENT.text())));

  private LooseEnds() {}

  /** A role or cue in a parameter of the fault with this index. */
  record End(int fault, String parameter, String word) {
    String text() {
      List<String> needs = NEEDS.getOrDefault(word, List.of());
      return "%s in %s= refers to an earlier %s, but there is none"
          .formatted(word, parameter, String.join(" or ", needs));
    }
  }

  private record Edge(int fault, long stretch, long nanos, boolean begins) {}

  static List<End> of(List<PlannedFault> faults) {
    List<End> ends = new ArrayList<>();
    Set<String> seen = new HashSet<>();
    for (Edge edge : inOrder(faults)) {
      PlannedFault fault = faults.get(edge.fault);
      for (String name :
          edge.begins ? List.of(Cue.AWAIT, PlanCodec.ROLES, PlanCodec.PEERS) : List.of(Cue.UNTIL)) {
        for (String word : fault.texts(name)) {
          List<String> needs = NEEDS.get(word);
          if (needs != null && Collections.disjoint(needs, seen)) {
            ends.add(new End(edge.fault, name, word));
          }
          seen.add(word.replaceFirst(":.*", ""));
        }
      }
      FaultKind.of(fault.kind()).ifPresent(kind -> seen.add(kind.word()));
    }
    return ends;
  }

  private static List<Edge> inOrder(List<PlannedFault> faults) {
    return IntStream.range(0, faults.size())
        .boxed()
        .flatMap(at -> {
          PlannedFault fault = faults.get(at);
          long stretch = fault.figure(Parameters.STRETCH, 0);
          return Stream.of(
              new Edge(at, stretch, fault.atNanos(), true),
              new Edge(at, stretch, fault.atNanos() + fault.durationNanos(), false));
        })
        .sorted(Comparator.comparingLong(Edge::stretch).thenComparingLong(Edge::nanos))
        .toList();
  }

  /**
   * The same faults without loose ends, which the removal of other faults may have left. Such a cue
   * is dropped, and such a role is replaced by one that every stretch has.
   */
  public static List<PlannedFault> tied(List<PlannedFault> faults, int nodes) {
    // Without a change of members, the member is the node that led longest ago.
    Map<String, Role> standIns =
        Map.of(
            Role.MEMBER.name(), follower(nodes - 1, nodes),
            Role.ACTOR.name(), Role.LEADER,
            Role.PEER.name(), follower(1, nodes),
            Role.OTHER.name(), follower(2, nodes));
    List<PlannedFault> tied = new ArrayList<>(faults);
    for (End end : of(faults)) {
      PlannedFault fault = tied.get(end.fault);
      List<String> words = new ArrayList<>(fault.texts(end.parameter));
      int at = words.indexOf(end.word);
      words.remove(at);
      Role standIn = standIns.get(end.word);
      if (standIn != null && !words.contains(standIn.name())) {
        words.add(at, standIn.name());
      }
      Map<String, Object> parameters = new TreeMap<>(fault.parameters());
      parameters.put(end.parameter, words);
      parameters.remove(end.parameter, List.of());
      tied.set(end.fault, fault.with(parameters));
    }
    return tied;
  }

  private static Role follower(int rank, int nodes) {
    return nodes == 1 ? Role.LEADER : Role.follower(Math.min(rank, nodes - 1));
  }
}
