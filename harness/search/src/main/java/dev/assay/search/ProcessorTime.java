package dev.assay.search;

import dev.assay.core.proc.ProcessTree;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The processor time that this process and its descendants have used since the object was created.
 * A descendant that has ended counts with its last sample.
 */
final class ProcessorTime {
  private final Map<ProcessHandle, Long> millis = new HashMap<>();
  private final long before = total();

  long millis() {
    return total() - before;
  }

  /** The part of the last {@link #millis} that the descendants have used. */
  long ofDescendantsMillis() {
    return millis.entrySet().stream()
        .filter(each -> !each.getKey().equals(ProcessHandle.current()))
        .mapToLong(Map.Entry::getValue)
        .sum();
  }

  private long total() {
    ProcessHandle self = ProcessHandle.current();
    Stream.concat(Stream.of(self), ProcessTree.descendants(self).stream())
        .forEach(each ->
            each.info().totalCpuDuration().ifPresent(used -> millis.put(each, used.toMillis())));
    return millis.values().stream().mapToLong(Long::longValue).sum();
  }
}
