package dev.assay.checker.run;

import dev.assay.checker.history.Entry;
import dev.assay.checker.history.Events;
import dev.assay.checker.history.Voters;
import dev.assay.checker.run.MajorityWindows.FaultMoment;
import dev.assay.checker.run.MajorityWindows.Window;
import dev.assay.history.fault.FaultKind;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * Finds the <em>partial</em> partitions of a history: a majority is fully connected, but another
 * node still reaches some of it, or is reached by it. Such a node may keep disturbing the majority,
 * and any of several majorities may be the one that serves.
 */
final class PartialPartitions {
  private PartialPartitions() {}

  /** Whether a proven fault is a steady partial partition of these voters. */
  static boolean is(RecordedFault fault, List<String> voters) {
    if (!fault.is(FaultKind::cutsPeers)
        || fault.effect() != FaultKind.Effect.CUTS
        || fault.stretch() > 0
        || voters.size() > MajorityWindows.MOST_NODES) {
      return false;
    }
    FaultMoment cut = new FaultMoment(fault);
    cut.stage = FaultMoment.Stage.ACTIVE;
    List<List<String>> connected =
        MajorityWindows.majorities(voters).stream().filter(each -> !cut.harms(each)).toList();
    return !connected.isEmpty()
        && connected.stream()
            .anyMatch(each ->
                voters.stream()
                    .anyMatch(node -> !cut.keepsOut(node, each) && cut.harms(with(each, node))));
  }

  private static List<String> with(List<String> nodes, String other) {
    return Stream.concat(nodes.stream(), Stream.of(other)).toList();
  }

  /**
   * The periods in which one such partition was all that troubled a cluster that had served before.
   * Each window's majority is all voters, since an answer from any of them counts.
   */
  static List<Window> windows(
      List<Entry> history, List<RecordedFault> faults, AnsweredOperations answers) {
    List<Window> windows = new ArrayList<>();
    for (RecordedFault fault : faults) {
      List<String> voters = Voters.at(history, fault.asked.time());
      Entry from = fault.proven;
      Entry until = fault.ending;
      if (from != null
          && until != null
          && !Voters.change(history, fault.asked.time(), until.time())
          && is(fault, voters)
          && servedBefore(fault, faults, voters, answers, history.getFirst())) {
        long end = firstDisturbance(history, faults, fault, until.time());
        windows.add(new Window(voters, from, end, List.of(fault)));
      }
    }
    windows.removeIf(window -> window.untilNanos() <= window.from().time());
    return windows;
  }

  /** Whether all earlier faults were over, and every node has answered a client since. */
  private static boolean servedBefore(
      RecordedFault fault,
      List<RecordedFault> faults,
      List<String> voters,
      AnsweredOperations answers,
      Entry first) {
    Entry calm = first;
    for (RecordedFault earlier : faults.subList(0, faults.indexOf(fault))) {
      Entry ended = earlier.ended;
      if (ended == null || !earlier.isOver()) {
        return false;
      }
      calm = ended.index() > calm.index() ? ended : calm;
    }
    Entry since = calm;
    return voters.stream()
        .allMatch(node ->
            answers
                .first(node, since)
                .filter(answer -> answer.time() < fault.begunNanos())
                .isPresent());
  }

  /** The time of a later fault, of a node's own exit, or at which the runner began to stall. */
  private static long firstDisturbance(
      List<Entry> history, List<RecordedFault> faults, RecordedFault fault, long latest) {
    LongStream later =
        faults.subList(faults.indexOf(fault) + 1, faults.size()).stream()
            .mapToLong(each -> each.asked.time());
    LongStream deaths =
        Events.of(history, Events.DIED)
            .filter(death -> !Boolean.TRUE.equals(Events.fields(death).get("provoked")))
            .mapToLong(Entry::time);
    LongStream stalls =
        Events.of(history, Events.LATE)
            .filter(late -> late.index() > fault.asked.index())
            .mapToLong(late ->
                late.time()
                    - (Events.fields(late).get("millis") instanceof Long millis
                        ? millis * 1_000_000
                        : 0));
    return LongStream.concat(later, LongStream.concat(deaths, stalls)).reduce(latest, Math::min);
  }
}
