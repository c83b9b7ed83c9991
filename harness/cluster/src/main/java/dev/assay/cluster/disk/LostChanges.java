package dev.assay.cluster.disk;

import java.util.Collections;
import java.util.List;
import java.util.Map;

/**
 * What a power loss has discarded.
 *
 * @param files the lost bytes by file
 * @param names the changes of names, in their order
 * @param strict whether ext4 and XFS would have kept one of those
 */
record LostChanges(Map<String, Long> files, List<String> names, boolean strict) {
  /** The most files, and the most changes, that the text names. */
  private static final int MOST_NAMED = 5;

  long bytes() {
    return files.values().stream().mapToLong(Long::longValue).sum();
  }

  /** The files that lost most come first. */
  String text(String node) {
    if (files.isEmpty() && names.isEmpty()) {
      return "the disk of " + node + " lost nothing";
    }
    List<String> largest =
        files.entrySet().stream()
            .sorted(Collections.reverseOrder(Map.Entry.comparingByValue()))
            .map(file -> file.getValue() + " in " + file.getKey())
            .toList();
    return "%s lost %s unsynced bytes%s and %s directory change%s%s%s"
        .formatted(
            node,
            bytes(),
            list(largest),
            names.size(),
            names.size() == 1 ? "" : "s",
            list(names),
            strict ? ", more than ext4 or XFS would, since their folders were not synced" : "");
  }

  private static String list(List<String> items) {
    List<String> named = items.stream().limit(MOST_NAMED).map("%.200s"::formatted).toList();
    String more = items.size() > MOST_NAMED ? ", and " + (items.size() - MOST_NAMED) + " more" : "";
    return items.isEmpty() ? "" : " (" + String.join(", ", named) + more + ")";
  }
}
