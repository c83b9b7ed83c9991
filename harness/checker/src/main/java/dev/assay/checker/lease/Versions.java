package dev.assay.checker.lease;

import dev.assay.checker.history.HistoryException;
import dev.assay.checker.history.Nil;
import dev.assay.checker.history.OperationRecord;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The versions that one key of the workload {@code cache} may have had. One is <em>definitely
 * older</em> than another if it was acknowledged or seen before the other's write began. A delete
 * with an unknown outcome may take effect at any later time.
 */
final class Versions {
  static final String VIEW = "view";

  /** An index before the beginning of the key's initial absence. */
  static final long BEFORE_ALL = -3;

  private final Map<Object, Version> values = new HashMap<>();

  /** The absences by their ends, without those that another one contains. */
  private final NavigableMap<Long, Version> absences = new TreeMap<>();

  /** By the time of its acknowledgement, each write that began after all earlier ones. */
  private final NavigableMap<Long, Version> acknowledged = new TreeMap<>();

  /**
   * A version, which came into being between two indexes of the history.
   *
   * @param write null for the initial absence
   */
  record Version(@Nullable OperationRecord write, long begin, long end) {}

  /** Takes the key's operations in the order of their invocations. */
  Versions(List<OperationRecord> operations) {
    Map<Object, Long> seen = new HashMap<>();
    operations.stream()
        .filter(it -> it.ok() && it.f().equals(VIEW))
        .forEach(view -> seen.merge(shown(view), view.returnIndex(), Math::min));
    absences.put(-1L, new Version(null, -2, -1));
    List<Version> done = new ArrayList<>();
    for (OperationRecord each : operations) {
      if (each.f().equals("configure") && !each.failed()) {
        Version version = add(each, seen);
        done.addAll(each.ok() ? List.of(version) : List.of());
      } else if (!each.f().equals("configure") && !each.f().equals(VIEW)) {
        throw HistoryException.unknown(each.invoke(), "expected configure or view");
      }
    }
    done.sort(Comparator.comparingLong(it -> Objects.requireNonNull(it.write).returnIndex()));
    for (Version each : done) {
      if (acknowledged.isEmpty() || acknowledged.lastEntry().getValue().begin < each.begin) {
        acknowledged.put(Objects.requireNonNull(each.write).lastEntry().time(), each);
      }
    }
  }

  private Version add(OperationRecord write, Map<Object, Long> seen) {
    Object value = Objects.requireNonNullElse(write.invoke().value(), Nil.NIL);
    long end = write.ok() ? write.returnIndex() : Long.MAX_VALUE;
    if (value == Nil.NIL) {
      Version absence = new Version(write, write.invokeIndex(), end);
      if (absences.lastKey() < end) {
        absences.put(end, absence);
      }
      return absence;
    }
    long first = seen.getOrDefault(value, Long.MAX_VALUE);
    var version = new Version(write, write.invokeIndex(), Math.min(end, first));
    if (values.put(value, version) != null) {
      throw HistoryException.at(write.invoke(), "each write needs a unique value");
    }
    return version;
  }

  static Object shown(OperationRecord view) {
    return Objects.requireNonNullElse(view.lastEntry().value(), Nil.NIL);
  }

  /** The earliest version that a view may show, if none from before an index; null if none. */
  @Nullable Version explaining(OperationRecord view, long index) {
    Map.Entry<Long, Version> absence = absences.higherEntry(index);
    Version version =
        shown(view) != Nil.NIL
            ? values.get(shown(view))
            : absence == null ? null : absence.getValue();
    return version != null && version.end > index && version.begin < view.returnIndex()
        ? version
        : null;
  }

  /** A write that was acknowledged before this time, and is definitely newer than a view. */
  @Nullable Version replacement(OperationRecord view, long nanos) {
    Map.Entry<Long, Version> last = acknowledged.lowerEntry(nanos);
    return last == null || explaining(view, last.getValue().begin) != null ? null : last.getValue();
  }

  /** The write of a view's value; null for an absence. */
  @Nullable OperationRecord write(OperationRecord view) {
    Version version = values.get(shown(view));
    return version == null ? null : version.write;
  }
}
