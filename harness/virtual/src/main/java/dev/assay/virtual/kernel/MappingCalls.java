package dev.assay.virtual.kernel;

import dev.assay.virtual.linux.Errno;
import dev.assay.virtual.linux.ProcStatus;
import dev.assay.virtual.linux.RealStat;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.IntSupplier;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Shared mappings of files, and their syncs. */
final class MappingCalls {
  private static final int PAGE = 4_096;
  private static final int WRITABLE = 0x2;
  private static final int ANONYMOUS = 0x20;
  private static final int INVALIDATE = 0x2;
  private static final int SYNC = 0x4;

  private MappingCalls() {}

  /** A line of {@code /proc/PID/maps}. */
  private record Area(
      long start,
      long end,
      boolean writable,
      boolean shared,
      long offset,
      String identity,
      String path) {
    static Area parse(String line) {
      String[] words = line.split(" ", 6);
      int dash = words[0].indexOf('-');
      return new Area(
          Long.parseUnsignedLong(words[0], 0, dash, 16),
          Long.parseUnsignedLong(words[0].substring(dash + 1), 16),
          words[1].charAt(1) == 'w',
          words[1].charAt(3) == 's',
          Long.parseUnsignedLong(words[2], 16),
          words[3] + " " + words[4],
          words.length > 5 ? words[5].strip() : "");
    }
  }

  static void addTo(CallTable table) {
    table.on("mmap", MappingCalls::mapShared);
    DiskWork.on(table, "msync", MappingCalls::sync);
  }

  /** A main thread that has exited is only stopped, so its folder still shows the memory. */
  private static List<Area> areas(GuestProcess process, boolean onlyShared) {
    return ProcStatus.read(process.pid, "maps")
        .lines()
        .filter(line -> !onlyShared || line.startsWith("s ", line.indexOf(' ') + "rwxs".length()))
        .map(Area::parse)
        .toList();
  }

  /** A mapping that is only readable may become writable, if the descriptor is. */
  private static long mapShared(Call call) {
    call.process.hasSharedMemory = true;
    RealFile file = (call.intArg(3) & ANONYMOUS) == 0 ? FileCalls.file(call, call.intArg(4)) : null;
    if (file == null || file.handle == null || !file.isWritable()) {
      return Call.PASS;
    }
    long address = Errno.checked(call.execute());
    Map<FileState, Mapping> mappings = call.process.mappings;
    Mapping mapping = mappings.get(file.state);
    if (mapping == null) {
      List<Area> areas = areas(call.process, true);
      releaseUnmapped(mappings, areas);
      Area area = areas.stream().filter(each -> address < each.end).findFirst().orElseThrow();
      mapping = new Mapping(file, file.handle, area.identity);
      mappings.put(file.state, mapping);
    }
    if ((call.intArg(2) & WRITABLE) != 0) {
      mapping.makeWritable(false);
    }
    return address;
  }

  private static void releaseUnmapped(Map<FileState, Mapping> mappings, List<Area> areas) {
    Set<String> present = areas.stream().map(Area::identity).collect(Collectors.toSet());
    for (Mapping mapping : List.copyOf(mappings.values())) {
      if (!present.contains(mapping.identity)) {
        mappings.remove(mapping.state);
        mapping.release();
      }
    }
  }

  /** Hands the stores of all processes to their disks, before these files are synced. */
  static void noteStores(Kernel kernel, Predicate<FileState> synced) {
    for (Guest guest : kernel.guests) {
      for (GuestProcess process : guest.processes) {
        List<Mapping> own =
            process.mappings.values().stream().filter(each -> synced.test(each.state)).toList();
        if (!own.stream().allMatch(Mapping::isWritable)) {
          for (Area area : areas(process, true)) {
            own.stream()
                .filter(each -> area.writable && each.identity.equals(area.identity))
                .forEach(each -> each.makeWritable(true));
          }
        }
        own.forEach(each -> each.noteStores(0, Long.MAX_VALUE));
      }
    }
  }

  private static long sync(Call call) {
    int flags = call.intArg(2);
    long start = call.arg(0);
    long end = start + ((call.arg(1) + PAGE - 1) & -PAGE);
    if ((flags & ~INVALIDATE) != SYNC || start % PAGE != 0 || start < 0 || end <= start) {
      // The real call then writes nothing.
      return Call.PASS;
    }
    if (!FileCalls.hasWaited(call)) {
      return call.sleep();
    }
    List<IntSupplier> syncs = new ArrayList<>();
    long mapped = 0;
    for (Area area : areas(call.process, false)) {
      long from = Math.max(start, area.start);
      long to = Math.min(end, area.end);
      if (from < to) {
        mapped += to - from;
        addSync(call, area, area.offset + from - area.start, to - from, syncs);
      }
    }
    int otherwise = mapped == end - start ? 0 : -Errno.ENOMEM;
    return DiskWork.start(
        call,
        () ->
            syncs.stream()
                .mapToInt(IntSupplier::getAsInt)
                .filter(it -> it < 0)
                .findFirst()
                .orElse(otherwise));
  }

  private static void addSync(
      Call call, Area area, long from, long bytes, List<IntSupplier> syncs) {
    for (Mapping mapping : call.process.mappings.values()) {
      if (area.shared && mapping.identity.equals(area.identity)) {
        // It may have been writable for a while.
        mapping.makeWritable(true);
        mapping.noteStores(from, from + bytes);
        String name = mapping.file.nameOnDisk();
        syncs.add(() ->
            call.process.ended
                ? -Errno.EIO
                : call.kernel.trace.synced(
                    mapping.handle.syncRange(name, from, from + bytes), call.guest, name));
        return;
      }
    }
    RealStat real = area.shared && area.writable ? GuestPaths.stat(call.guest, area.path) : null;
    if (real != null && GuestPaths.isWritable(call.guest, area.path)) {
      FileChanges.touch(call.guest, call.kernel.files.table.keep(real), true);
    }
  }
}
