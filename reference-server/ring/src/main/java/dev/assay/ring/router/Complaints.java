package dev.assay.ring.router;

import dev.assay.ring.link.Transport;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

/**
 * Warns of the same at most once a minute: clients that come again and again must not fill the log.
 */
final class Complaints {
  private static final int MINUTE_MILLIS = 60_000;
  private static final int MOST = 1_000;

  private final Set<String> said = ConcurrentHashMap.newKeySet();

  private final Consumer<String> warnings;

  Complaints(Consumer<String> warnings) {
    this.warnings = warnings;
  }

  void warn(String what, Transport later) {
    if (said.size() < MOST && said.add(what)) {
      warnings.accept(
          "clients are turned away: " + what + "; the next minute it is not said again");
      later.after(MINUTE_MILLIS, () -> said.remove(what));
    }
  }
}
