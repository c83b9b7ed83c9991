package dev.assay.checker.run;

import dev.assay.checker.history.Entry;
import dev.assay.checker.history.Events;
import dev.assay.checker.history.OperationRecord;
import dev.assay.checker.history.Voters;
import dev.assay.history.fault.FaultFields;
import dev.assay.history.fault.FaultKind;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Decides who is to blame if a cluster does not recover after a membership change whose heal was
 * not proven. A wrong hook explains only that the removed node is missing.
 */
final class OpenChanges {
  private OpenChanges() {}

  /** Whether such changes can explain that the whole cluster did not serve after {@code healed}. */
  static boolean excuse(List<Entry> history, Entry healed) {
    List<RecordedFault> changes =
        RecordedFault.faults(history).stream()
            .filter(fault -> FaultKind.of(fault.kind).equals(Optional.of(FaultKind.MEMBERSHIP)))
            .toList();
    Set<String> out = new TreeSet<>();
    boolean open = false;
    boolean joinsWork = false;
    for (RecordedFault change : changes) {
      boolean serversTurn =
          ended(change, FaultFields.LISTED) || (joinsWork && ended(change, FaultFields.REFUSED));
      if (!change.isOver() && !serversTurn) {
        open = true;
        out.addAll(change.nodes);
      }
      joinsWork |= change.isProven() && change.isHealed();
    }
    List<String> voters = Voters.at(history, healed.time());
    List<String> remaining = voters.stream().filter(node -> !out.contains(node)).toList();
    // A node that was added and never started counts for the quorum.
    boolean quorum = !out.isEmpty() && 2 * remaining.size() > voters.size();
    return open && !(quorum && voters.containsAll(out) && areSilent(history, healed, remaining));
  }

  private static boolean ended(RecordedFault change, String field) {
    return change.ended != null && Boolean.TRUE.equals(Events.fields(change.ended).get(field));
  }

  /** Whether these nodes were asked, or reported not to serve, and answered no client. */
  private static boolean areSilent(List<Entry> history, Entry healed, List<String> nodes) {
    AnsweredOperations answers = AnsweredOperations.of(history);
    List<OperationRecord> asked =
        answers.asked(nodes, Long.MAX_VALUE).stream()
            .filter(operation -> operation.invokeIndex() > healed.index())
            .toList();
    boolean reported =
        Events.of(history, Events.NOT_SERVING)
            .anyMatch(event -> nodes.stream().anyMatch(Events.fields(event)::containsKey));
    return (reported || !asked.isEmpty()) && asked.stream().noneMatch(answers::isAnswered);
  }
}
