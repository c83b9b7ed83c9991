package dev.assay.virtual.kernel;

import dev.assay.cluster.disk.DirectDisk;
import dev.assay.cluster.disk.FileNames;
import dev.assay.virtual.linux.Bytes;
import dev.assay.virtual.linux.Errno;
import dev.assay.virtual.linux.RealStat;
import dev.assay.virtual.linux.Sys;
import java.io.IOException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The entries of folders, ordered by the hashes of their names. Those of the machine's own folders
 * are kept until the folder changes, since an interpreter lists its libraries at every start.
 */
final class Listings {
  private static final int LIST = Sys.number("getdents64");

  /** The most names that all runs together keep. */
  private static final int MOST_NAMES = 50_000;

  /** A folder that has changed this recently may change again within one timestamp. */
  private static final Duration SETTLED = Duration.ofMinutes(1);

  private static final RealStat UNKNOWN = new RealStat(new RealStat.Key(0, 0), 0, 1, 0, 0, 0);

  /** Guarded by itself. */
  private static final Map<Version, SortedMap<Long, List<Name>>> KEPT = new HashMap<>();

  private static int keptNames;

  private Listings() {}

  /** {@code text} ends in a zero. */
  record Name(byte[] text, RealStat file) {}

  private record Version(RealStat.Key folder, long changed) {}

  /** {@code began} is the real time at which the run began. */
  static SortedMap<Long, List<Name>> of(Path folder, RealStat now, Instant began) {
    if (now.changed() > began.minus(SETTLED).getEpochSecond() || now.size() == 0) {
      // The folders of /proc have no size, and change without a timestamp.
      return read(folder);
    }
    Version version = new Version(now.key(), now.changed());
    synchronized (KEPT) {
      SortedMap<Long, List<Name>> names = KEPT.get(version);
      if (names == null) {
        names = read(folder);
        if (keptNames + names.size() <= MOST_NAMES) {
          keptNames += names.size();
          KEPT.put(version, names);
        }
      }
      return names;
    }
  }

  private static SortedMap<Long, List<Name>> read(Path folder) {
    List<String> listed = new ArrayList<>(List.of(".", ".."));
    try (DirectoryStream<Path> entries = Files.newDirectoryStream(folder)) {
      entries.forEach(entry -> listed.add(GuestPaths.name(FileNames.of(entry))));
    } catch (IOException | DirectoryIteratorException _) {
      throw new Errno(Errno.ENOENT);
    }
    SortedMap<Long, List<Name>> names = new TreeMap<>();
    Collections.sort(listed);
    for (String each : listed) {
      // A folder that may be read but not searched shows nothing but the names.
      RealStat file = Objects.requireNonNullElse(RealStat.of(folder + "/" + each), UNKNOWN);
      if (!each.equals(DirectDisk.PROBE)) {
        boolean dots = each.equals(".") || each.equals("..");
        long hash = dots ? 0 : 1L + ((each.hashCode() * 0x9e3779b1) >>> 2);
        names.computeIfAbsent(hash, _ -> new ArrayList<>()).add(new Name(Bytes.ofText(each), file));
      }
    }
    return names;
  }

  /** A description's folder may have other files elsewhere, which is no difference between runs. */
  static long hashed(Call call, long result) {
    return call.number == LIST ? Math.min(result, 1) : result;
  }
}
