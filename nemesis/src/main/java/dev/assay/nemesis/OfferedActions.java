package dev.assay.nemesis;

import dev.assay.checker.KnownNames;
import dev.assay.core.run.Arguments;
import dev.assay.history.fault.ActionNames;
import dev.assay.history.fault.FaultKind;
import dev.assay.history.fault.FaultNames;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The maintenance actions of a system on a cluster.
 *
 * @param kinds as {@link ActionNames#kind} returns them
 * @param ours whether Assay starts the nodes. If not, only an action's own name selects it, since
 *     it may affect data that is not the run's
 */
public record OfferedActions(List<String> kinds, boolean ours) {
  public static final OfferedActions NONE = new OfferedActions(List.of(), true);

  private static final String ALL = FaultKind.ACTION.word();
  private static final String NOT_OURS =
      "on a cluster that Assay did not start, an action runs only if --faults names it";

  /** The kinds that a name selects, each with the reason why it is impossible, or else "". */
  Map<String, String> selected(String word) {
    Map<String, String> selected = new TreeMap<>();
    for (String kind : kinds) {
      if (kind.equals(word)) {
        selected.put(kind, "");
      } else if (word.equals(ALL) || FaultKind.ACTION.groups().contains(word)) {
        selected.put(kind, ours ? "" : NOT_OURS);
      }
    }
    return selected;
  }

  /** Throws {@link IllegalArgumentException} unless this name of one or all actions selects any. */
  void require(String word) {
    Arguments.refuse(
        kinds.isEmpty(),
        "the fault %s is not possible here: the system names no maintenance actions"
            .formatted(word));
    if (word.equals(ALL)) {
      Arguments.refuse(!ours, NOT_OURS + ": choose from " + String.join(", ", kinds));
    } else {
      Arguments.refuse(!kinds.contains(word), KnownNames.unknown("action", word, kinds));
    }
  }

  /** Default faults with all actions, unless they already choose some, or have no fault at all. */
  public List<String> addedTo(List<String> words) {
    boolean chosen =
        words.stream().anyMatch(word -> word.equals(FaultNames.NONE) || !selected(word).isEmpty());
    return kinds.isEmpty() || !ours || chosen
        ? words
        : Stream.concat(words.stream(), Stream.of(ALL)).toList();
  }
}
