package dev.assay.server.runtime;

import java.util.LinkedHashMap;
import java.util.Map;
import org.slf4j.Logger;

/** Logs at most one warning per subject and minute, so that repeats cannot fill the log. */
final class RareLog {
  private static final long PAUSE_NANOS = 60_000_000_000L;
  private static final int MOST = 1_000;

  private final Logger log;
  private final Map<String, Long> said = new LinkedHashMap<>();

  RareLog(Logger log) {
    this.log = log;
  }

  /** Thread-safe. */
  synchronized void warn(String about, String what) {
    long now = SystemClock.nanos();
    said.values().removeIf(at -> now - at >= PAUSE_NANOS);
    if (said.size() < MOST && said.putIfAbsent(about, now) == null) {
      log.warn("{}: {} (repeats are suppressed for one minute)", about, what);
    }
  }
}
