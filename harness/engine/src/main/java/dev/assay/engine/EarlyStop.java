package dev.assay.engine;

import dev.assay.checker.Limits;
import dev.assay.checker.history.Entry;
import dev.assay.checker.history.EntryType;
import dev.assay.checker.history.Events;
import dev.assay.checker.history.ReadHistory;
import dev.assay.checker.judge.CheckRegistry;
import dev.assay.checker.judge.PrefixCheck;
import dev.assay.checker.verdict.Guarantee;
import dev.assay.checker.verdict.Verdict;
import dev.assay.core.run.HistorySink;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Checks prefixes of a history while it is recorded, and reports a violation that no later entry
 * can undo: at most once, on the thread that records, and not in the final phase. The verdict still
 * comes from checking the whole history.
 */
public final class EarlyStop implements HistorySink {
  private static final Logger LOG = LoggerFactory.getLogger(EarlyStop.class);
  private static final long HEAP_BYTES = Runtime.getRuntime().maxMemory();

  /** A checker unpacks the history to several times this size, and the run needs memory too. */
  private static final long MOST_HISTORY_BYTES = HEAP_BYTES / 32;

  /** The check of the whole history builds the counterexample. */
  private static final Limits LIMITS =
      new Limits(10_000, HEAP_BYTES / 4, /* allKeys= */ false, /* explains= */ false);

  private final PrefixCheck check;
  private final PrefixSchedule schedule;
  private final Executor executor;
  private final long mostBytes;
  private final Consumer<Guarantee> violated;

  /** A running check owns the history and the schedule, so new entries wait here. */
  private final List<Entry> waiting = new ArrayList<>();

  private @Nullable CompletableFuture<Result> running;

  /** Null once checking has ended. */
  private ReadHistory.@Nullable Packer recorded = new ReadHistory.Packer();

  private record Result(Optional<Guarantee> violation, long millis) {}

  EarlyStop(
      String workload,
      PrefixSchedule schedule,
      Executor executor,
      long mostBytes,
      Consumer<Guarantee> violated) {
    this.check = PrefixCheck.ofRun(workload, LIMITS);
    this.schedule = schedule;
    this.executor = executor;
    this.mostBytes = mostBytes;
    this.violated = violated;
  }

  /** Checks on another thread, so that the clients do not wait. */
  public static EarlyStop inRealTime(String workload, Consumer<Guarantee> violated) {
    Executor background = task -> Thread.ofPlatform().daemon().name("early-stop").start(task);
    PrefixSchedule schedule = PrefixSchedule.timed(new Stopwatch()::nanos);
    return new EarlyStop(workload, schedule, background, MOST_HISTORY_BYTES, violated);
  }

  /** Checks on the thread that records, so that equal histories stop at the same entry. */
  public static EarlyStop onVirtualTime(String workload, Consumer<Guarantee> violated) {
    PrefixSchedule schedule = PrefixSchedule.untimed();
    return new EarlyStop(workload, schedule, Runnable::run, MOST_HISTORY_BYTES, violated);
  }

  /** The workloads whose runs can be stopped early. */
  public static List<String> workloads() {
    return CheckRegistry.names(check -> check.isWorkload() && check.isPrefixClosed());
  }

  /** Whether a run with this history would stop for a guarantee, and not before an index. */
  public static boolean stopsFor(List<Entry> history, String workload, String guarantee, long at) {
    if (!workloads().contains(workload)) {
      return false;
    }
    PrefixCheck check = PrefixCheck.ofRun(workload, LIMITS);
    List<Entry> before = history.stream().takeWhile(entry -> entry.index() < at).toList();
    return violation(check, history).filter(it -> it.name().equals(guarantee)).isPresent()
        && violation(check, before).isEmpty();
  }

  private static Optional<Guarantee> violation(PrefixCheck check, List<Entry> prefix) {
    return check.violationIn(prefix).stream()
        .flatMap(judgement -> judgement.guarantees().stream())
        .filter(guarantee -> guarantee.verdict() == Verdict.INVALID)
        .findFirst();
  }

  @Override
  public void append(Entry entry) {
    ReadHistory.Packer history = recorded;
    if (history == null) {
      return;
    }
    waiting.add(entry);
    if (beginsFinalPhase(entry)) {
      end();
      return;
    }
    if (running == null) {
      continueWith(history);
    }
    if (running != null && running.isDone()) {
      conclude(running);
    }
  }

  private static boolean beginsFinalPhase(Entry entry) {
    return entry.type() == EntryType.EVENT
        && entry.f().equals(Events.PHASE)
        && Events.FINAL.equals(entry.value());
  }

  private void continueWith(ReadHistory.Packer history) {
    waiting.forEach(history::add);
    waiting.clear();
    if (history.bytes() > mostBytes) {
      giveUp("the history takes more than %d kB".formatted(mostBytes >> 10));
    } else if (schedule.isDue(history.entries().size())) {
      running = CompletableFuture.supplyAsync(() -> checked(history.entries()), executor);
    }
  }

  private void conclude(CompletableFuture<Result> ended) {
    running = null;
    if (ended.isCompletedExceptionally()) {
      giveUp("the check failed: " + ended.exceptionNow());
      return;
    }
    Result result = ended.resultNow();
    if (result.violation().isPresent()) {
      end();
      violated.accept(result.violation().get());
    } else if (result.millis() >= LIMITS.timeoutMillis()) {
      giveUp("a check took %d ms".formatted(result.millis()));
    }
  }

  private Result checked(List<Entry> prefix) {
    Stopwatch watch = new Stopwatch();
    schedule.begin(prefix.size());
    Optional<Guarantee> found = violation(check, prefix);
    schedule.end();
    return new Result(found, watch.millis());
  }

  private void giveUp(String why) {
    LOG.warn("the rest of the history is checked only after the run, because {}", why);
    end();
  }

  private void end() {
    recorded = null;
    waiting.clear();
  }
}
