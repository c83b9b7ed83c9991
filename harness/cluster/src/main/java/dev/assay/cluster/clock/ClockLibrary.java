package dev.assay.cluster.clock;

import dev.assay.cluster.clock.NodeClock.Setting;
import dev.assay.cluster.fault.FaultyNode;
import dev.assay.cluster.linux.KernelText;
import dev.assay.cluster.linux.Libraries;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The local libfaketime, which offsets a process's time by the value in a file. It rereads the file
 * only within a call for the wall clock, and keeps the text in its static data. A process's memory
 * therefore shows which offset that very process has been given.
 */
record ClockLibrary(Path file) implements ClockProbe {
  /** The library rereads the file once a second. */
  static final Duration DELAY = Duration.ofMillis(1_100);

  /** Twice the static data of libfaketime 0.9.10. */
  private static final int MOST_DATA_BYTES = 64 << 10;

  static Optional<ClockLibrary> find() {
    return Libraries.find(NodeClocks.LIBRARY).map(ClockLibrary::new);
  }

  /**
   * The environment that preloads the library. A cache duration of 0 rereads the file at the first
   * clock call of each real second; 1 would take up to two seconds, and without a cache all threads
   * would contend on every call. The library's fix for monotonic waits is disabled, since it makes
   * them return at once and spin.
   */
  Map<String, String> environment(NodeClock clock) {
    Map<String, String> environment = new TreeMap<>();
    environment.put("LD_PRELOAD", file.toString());
    environment.put("FAKETIME_TIMESTAMP_FILE", clock.file().toString());
    environment.put("FAKETIME_CACHE_DURATION", "0");
    environment.put("FAKETIME_DONT_FAKE_MONOTONIC", "1");
    environment.put("FAKETIME_FORCE_MONOTONIC_FIX", "0");
    return environment;
  }

  @Override
  public Duration delay() {
    return DELAY;
  }

  @Override
  public List<ServerClock> look(FaultyNode node) {
    List<ServerClock> clocks = new ArrayList<>();
    for (ServingProcess program : node.running().map(ServingProcess::of).orElse(List.of())) {
      try {
        look(program).ifPresent(clocks::add);
      } catch (AccessDeniedException _) {
        clocks.add(
            new OutOfReach(
                "Assay may not read the memory of %s to observe its clock; run Assay as root"
                    .formatted(program.name())));
      } catch (IOException _) {
        // It has exited meanwhile.
      }
    }
    return clocks;
  }

  private Optional<ServerClock> look(ServingProcess program) throws IOException {
    if (program.isGo()) {
      // Its C code may well call the library, but its own code does not.
      return Optional.of(
          new OutOfReach(program.name() + " is written in Go, which bypasses libfaketime"));
    }
    List<String> maps = KernelText.lines(program.file("maps"));
    for (int i = 0; i < maps.size(); i++) {
      if (maps.get(i).contains("/" + file.getFileName()) && maps.get(i).contains(" rw")) {
        // The zero-initialised part of the data continues in the next mapping.
        long start = address(maps.get(i), 0);
        boolean continues =
            i + 1 < maps.size() && address(maps.get(i + 1), 0) == address(maps.get(i), 1);
        long end = address(maps.get(continues ? i + 1 : i), 1);
        return setting(program, start, (int) Math.min(end - start, MOST_DATA_BYTES))
            .map(setting -> new Applied(program.label(), setting));
      }
    }
    return maps.isEmpty()
        ? Optional.empty()
        : Optional.of(
            new OutOfReach(
                program.name()
                    + " has not loaded libfaketime: it is linked statically, or was started without"
                    + " LD_PRELOAD"));
  }

  /** The start (0) or the end (1) of a mapping. */
  private static long address(String mapping, int which) {
    return Long.parseUnsignedLong(mapping.split("[- ]", 3)[which], 16);
  }

  /** Reads twice, since the process may be replacing the text. */
  private static Optional<Setting> setting(ServingProcess program, long start, int length)
      throws IOException {
    try (FileChannel memory = FileChannel.open(program.file("mem"))) {
      Optional<Setting> first = Setting.in(text(memory, start, length));
      return first.equals(Setting.in(text(memory, start, length))) ? first : Optional.empty();
    }
  }

  private static String text(FileChannel memory, long start, int length) throws IOException {
    ByteBuffer bytes = ByteBuffer.allocate(length);
    var _ = memory.read(bytes, start);
    return new String(bytes.array(), 0, bytes.position(), StandardCharsets.ISO_8859_1);
  }
}
