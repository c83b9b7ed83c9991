package dev.assay.cluster.clock;

import dev.assay.cluster.clock.NodeClock.Setting;
import dev.assay.cluster.linux.Libraries;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The local libfaketime, which offsets a process's time by the value in a file. It rereads the file
 * only within a call for the wall clock, and keeps the text in its static data. A process's memory
 * therefore shows which offset that very process has been given.
 */
record ClockLibrary(Path file) {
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

  boolean isIn(ProcessMemory memory) {
    return memory.regions().stream().anyMatch(this::isData);
  }

  private boolean isData(ProcessMemory.Region region) {
    return region.line().contains("/" + file.getFileName()) && region.line().contains(" rw");
  }

  /** The setting that a process has last applied. Reads twice, since it may be changing. */
  Optional<Setting> setting(ProcessMemory memory) throws IOException {
    ProcessMemory.Region data =
        memory.regions().stream().filter(this::isData).findFirst().orElseThrow();
    // The zero-initialised part of the data continues in the next mapping.
    long end =
        memory.regions().stream()
            .filter(next -> next.start() == data.end())
            .findFirst()
            .orElse(data)
            .end();
    int length = (int) Math.min(end - data.start(), MOST_DATA_BYTES);
    Optional<Setting> first = setting(memory.read(data.start(), length));
    return first.equals(setting(memory.read(data.start(), length))) ? first : Optional.empty();
  }

  private static Optional<Setting> setting(ByteBuffer data) {
    return Setting.in(StandardCharsets.ISO_8859_1.decode(data));
  }
}
