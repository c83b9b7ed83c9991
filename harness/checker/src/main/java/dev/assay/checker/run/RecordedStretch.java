package dev.assay.checker.run;

import dev.assay.checker.history.Entry;
import dev.assay.checker.history.Events;
import dev.assay.history.fault.FaultFields;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * One execution of a stretch; a repeated stretch has several with the same number.
 *
 * @param nextLine the line of the next fault of any kind; {@link Long#MAX_VALUE} if there is none
 */
record RecordedStretch(List<RecordedFault> faults, long nextLine) {
  static List<RecordedStretch> all(List<RecordedFault> faults) {
    List<RecordedStretch> all = new ArrayList<>();
    int from = 0;
    for (int to = 1; to <= faults.size(); to++) {
      boolean last = to == faults.size();
      var stretch =
          new RecordedStretch(
              faults.subList(from, to), last ? Long.MAX_VALUE : faults.get(to).asked.index());
      if (last || stretch.endsBefore(faults.get(to))) {
        all.add(stretch);
        from = to;
      }
    }
    return all.stream().filter(each -> each.number() > 0).toList();
  }

  /** A repetition begins with the first fault again, after all faults were healed. */
  private boolean endsBefore(RecordedFault next) {
    return next.stretch() != number()
        || number() == 0
        || (next.kind.equals(first().f())
            && Stream.of(FaultFields.AWAIT, FaultFields.UNTIL, "roles")
                .allMatch(name ->
                    Objects.equals(
                        Events.fields(first()).get(name), Events.fields(next.asked).get(name)))
            && lastLine() < nextLine);
  }

  long number() {
    return faults.getFirst().stretch();
  }

  Entry first() {
    return faults.getFirst().asked;
  }

  /** The line at which all its faults were healed; {@link Long#MAX_VALUE} if they never were. */
  long lastLine() {
    return faults.stream()
        .mapToLong(fault -> fault.ended == null ? Long.MAX_VALUE : fault.ended.index())
        .max()
        .orElseThrow();
  }
}
