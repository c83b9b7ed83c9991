package dev.assay.engine.workload;

import dev.assay.checker.Checker;
import dev.assay.checker.Limits;
import dev.assay.checker.history.Entry;
import dev.assay.checker.history.Events;
import dev.assay.checker.history.OperationRecord;
import dev.assay.checker.history.Operations;
import dev.assay.checker.verdict.Guarantee;
import dev.assay.checker.verdict.Verdict;
import dev.assay.core.run.HistoryValues;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * A user's checker. Its verdict is unknown if it throws, hangs or reports nothing, or if it accepts
 * a history that lacks a successful operation of some kind or a node's final read.
 */
record GuardedChecker(String workload, List<String> operations, Supplier<Checker> own)
    implements Checker {
  /** Added to the time limit, since minimising a counterexample may exceed it. */
  private static final long GRACE_MILLIS = 15_000;

  @Override
  public Checker withWitness() {
    return new GuardedChecker(workload, operations, () -> own.get().withWitness());
  }

  @Override
  public List<Guarantee> check(List<Entry> history, Limits limits) {
    Optional<String> gap = gap(history);
    FutureTask<List<Guarantee>> task =
        new FutureTask<>(() ->
            own.get().check(history, limits).stream().map(each -> checked(each, gap)).toList());
    Thread.ofPlatform().daemon().name("own-checker").start(task);
    try {
      List<Guarantee> results =
          task.get(limits.timeoutMillis() + GRACE_MILLIS, TimeUnit.MILLISECONDS);
      return results.isEmpty() ? unknown("returned no result") : results;
    } catch (ExecutionException failed) {
      return unknown("failed: " + located(Objects.requireNonNull(failed.getCause())));
    } catch (TimeoutException _) {
      return unknown("exceeded its time limit; run assay check with a higher --timeout");
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      return unknown("was interrupted");
    } finally {
      task.cancel(true);
    }
  }

  private List<Guarantee> unknown(String why) {
    return List.of(Guarantee.unknown(workload, "A checker of the workload " + why + "."));
  }

  private static Guarantee checked(Guarantee result, Optional<String> gap) {
    Stream.of(result.name(), result.verdict(), result.anomaly(), result.reason(), result.graph())
        .forEach(field -> Objects.requireNonNull(field, "a field of its Guarantee is null"));
    Map<String, Object> details = new TreeMap<>(result.details());
    details.replaceAll((_, value) -> HistoryValues.plain(value));
    return gap.filter(_ -> result.verdict() == Verdict.VALID)
        .map(why -> Guarantee.unknown(result.name(), why))
        .orElse(result.withDetails(details));
  }

  private Optional<String> gap(List<Entry> history) {
    Set<String> missing = new TreeSet<>(operations);
    Map<String, Boolean> readOn = new TreeMap<>();
    long finalPhase = Events.finalPhase(history);
    for (OperationRecord each : Operations.ofClients(history)) {
      if (each.ok()) {
        missing.remove(each.f());
      }
      if (each.invokeIndex() > finalPhase) {
        boolean answered = each.ok() || Boolean.TRUE.equals(each.lastEntry().answered());
        readOn.put(String.valueOf(each.node()), answered);
      }
    }
    readOn.values().removeIf(answered -> answered);
    return Stream.concat(
            missing.stream().map("No %s operation succeeded."::formatted),
            readOn.keySet().stream().map("The final reads did not finish on %s."::formatted))
        .findFirst();
  }

  /** An exception, with the line of the user's code that it came from. */
  static String located(Throwable thrown) {
    return Stream.of(thrown.getStackTrace())
        .filter(frame -> !frame.getClassName().matches("(java|jdk|dev\\.assay)\\..*"))
        .findFirst()
        .map(frame -> "%s (%s:%d)".formatted(thrown, frame.getFileName(), frame.getLineNumber()))
        .orElse(thrown.toString());
  }
}
