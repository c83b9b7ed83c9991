package dev.assay.cluster.disk;

import dev.assay.cluster.disk.FileWrites.Range;
import dev.assay.core.spi.SystemUnderTest.DurableFiles;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Bytes of a file in which the server must detect damage: all synced data of a {@linkplain
 * ObservedWrites finished} file, and for a flipped bit also the data before the tail of a live log.
 */
record DamageTarget(String name, long from, long end) {
  /** The targets for a flipped bit, or else for a truncation. Newer logs come later. */
  static List<DamageTarget> all(NodeDisk disk, DurableFiles files, boolean flip)
      throws IOException {
    List<DamageTarget> all = new ArrayList<>();
    synchronized (disk.calls()) {
      BackingFolder folder = disk.backing();
      all.addAll(ofLogs(folder, files.log(), flip));
      existing(folder, files.snapshot())
          .forEach((name, file) -> all.add(new DamageTarget(name, 0, folder.durableSize(file))));
    }
    for (String name : files.replicated()) {
      all.add(new DamageTarget(name, 0, disk.access().size(name)));
    }
    all.removeIf(target -> target.end - target.from < 2);
    return all;
  }

  private static List<DamageTarget> ofLogs(BackingFolder folder, List<String> names, boolean flip)
      throws NoSuchFileException {
    Map<String, BackedFile> logs = existing(folder, names);
    List<FileWrites> writes = logs.values().stream().map(file -> file.writes).toList();
    return logs.entrySet().stream()
        .sorted(Comparator.comparingLong(log -> log.getValue().writes.first.write()))
        .map(log -> {
          FileWrites own = log.getValue().writes;
          Range range =
              folder.observed.isFinished(log.getKey(), own, writes)
                  ? new Range(0, own.end)
                  : flip ? own.beforeTail() : Range.NONE;
          long end = Math.min(range.end(), folder.durableSize(log.getValue()));
          return new DamageTarget(log.getKey(), range.from(), end);
        })
        .toList();
  }

  /** A running node may have deleted a file since it was listed. */
  private static Map<String, BackedFile> existing(BackingFolder folder, List<String> names)
      throws NoSuchFileException {
    Map<String, BackedFile> files = new LinkedHashMap<>();
    for (String name : names) {
      if (folder.find(name) != null) {
        files.put(name, folder.file(name));
      }
    }
    return files;
  }
}
