package dev.assay.core.runner;

import dev.assay.checker.history.Actor;
import dev.assay.checker.history.Entry;
import dev.assay.checker.history.EntryType;
import dev.assay.checker.history.Events;
import dev.assay.checker.run.FaultWindows;
import dev.assay.history.fault.NemesisEntry;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Measures the recovery time from the last heal. The recovery probes start only after the main
 * phase, which may end much later. Until then the workload's clients stand in for them: a node is
 * out of service for as long as it has answered none of them since the heal.
 *
 * <p>Only an observed outage counts. Time in which a node got no requests does not, nor does the
 * failure of a client that is older than the heal, whose connection or session the fault may have
 * broken. Confined to the driver.
 */
final class RecoveryClock {
  private final RunnerSettings settings;

  /** The latest invocation in each client slot. */
  private final @Nullable Call[] calls;

  private final Set<String> serving = new TreeSet<>();
  private final Map<String, Long> outageNanos = new TreeMap<>();
  private long healedNanos = Long.MAX_VALUE;
  private long healedIndex;

  private record Call(int process, long openedNanos, long invokedNanos) {}

  RecoveryClock(RunnerSettings settings, int slots) {
    this.settings = settings;
    this.calls = new @Nullable Call[slots];
  }

  /** Receives every entry from the start of the main phase until the probes start. */
  void accept(Entry entry) {
    if (entry.actor() instanceof Actor.Client(int process, _)) {
      client(process, entry);
    } else if (NemesisEntry.of(entry) == NemesisEntry.HEALED && !FaultWindows.nothingDone(entry)) {
      healedNanos = entry.time();
      healedIndex = entry.index();
      serving.clear();
      outageNanos.clear();
    }
  }

  private void client(int process, Entry entry) {
    Call call = calls[process % calls.length];
    String node = entry.node();
    if (entry.type() == EntryType.INVOKE) {
      long opened = call != null && call.process() == process ? call.openedNanos() : entry.time();
      calls[process % calls.length] = new Call(process, opened, entry.time());
    } else if (entry.type().completes() && call != null && node != null) {
      if (entry.type() != EntryType.INFO && !Boolean.FALSE.equals(entry.answered())) {
        serving.add(node);
      } else if (call.openedNanos() >= healedNanos && !serving.contains(node)) {
        outageNanos.merge(node, call.invokedNanos() - healedNanos, Math::max);
      }
    }
  }

  /** The value of the {@link Events#HEALED} event. */
  Map<String, Object> healedValue() {
    Map<String, Object> value = new TreeMap<>();
    value.put("deadlineMillis", settings.recoveryNanos() / 1_000_000);
    if (ongoingNanos() > 0 || tookNanos(0) > settings.recoveryNanos()) {
      value.put(Events.OUTAGE_SINCE, healedIndex);
    }
    return value;
  }

  /** How long the probes may take. Even after the deadline they get time to report an error. */
  long leftNanos() {
    long least = Math.min(settings.recoveryNanos(), settings.operationNanos());
    return Math.max(least, settings.recoveryNanos() - ongoingNanos());
  }

  /** The recovery time, if the probes succeeded after {@code probeNanos}. */
  long tookNanos(long probeNanos) {
    return outageNanos.values().stream().reduce(ongoingNanos() + probeNanos, Math::max);
  }

  /** The longest outage that had not ended when the main phase did. */
  private long ongoingNanos() {
    return outageNanos.entrySet().stream()
        .filter(outage -> !serving.contains(outage.getKey()))
        .mapToLong(Map.Entry::getValue)
        .max()
        .orElse(0);
  }
}
