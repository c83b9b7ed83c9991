package dev.assay.cli.check;

import dev.assay.checker.history.Entry;
import dev.assay.checker.history.EntryType;
import dev.assay.checker.history.Events;
import dev.assay.checker.history.History;
import dev.assay.checker.history.HistoryException;
import dev.assay.checker.history.HistoryReader;
import dev.assay.checker.history.OperationRecord;
import dev.assay.checker.history.ReadHistory;
import dev.assay.checker.judge.Judgement;
import dev.assay.engine.NoInputException;
import dev.assay.engine.PrefixSchedule;
import dev.assay.engine.Stopwatch;
import dev.assay.history.formats.HistoryFormat;
import dev.assay.history.formats.Independent;
import dev.assay.history.formats.Meaning;
import dev.assay.history.formats.RecordedHistory;
import dev.assay.history.formats.TextInput;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Reads a history while it is written, and checks its prefixes. It ends at a violation, at the end
 * of the run, on request, or when the file has been idle for a while. The first prefix holds all
 * that the file had at the start, so a finished file gets the verdict of a plain check. Single-use.
 */
final class FollowedCheck {
  private static final long PROGRESS_MILLIS = 5_000;

  private final CheckOptions options;
  private final BooleanSupplier stopped;
  private final Consumer<String> progress;
  private final ReadHistory.Packer recorded = new ReadHistory.Packer();
  private final Stopwatch watch = new Stopwatch();
  private final PrefixSchedule schedule = PrefixSchedule.timed(watch::nanos);
  private @Nullable GrowingFile growing;
  private Optional<Judgement> violation = Optional.empty();
  private long reportedMillis;

  /** The history that was read; without a violation, it has yet to be checked as a whole. */
  record Result(RecordedHistory recorded, Optional<Judgement> violation) {}

  FollowedCheck(CheckOptions options, BooleanSupplier stopped, Consumer<String> progress) {
    this.options = options;
    this.stopped = stopped;
    this.progress = progress;
  }

  /** Follows a file, which counts as complete once it has not grown for {@code idle}. */
  Result follow(Path file, Duration idle) {
    try (GrowingFile in = new GrowingFile(file, idle, this::wantsMore)) {
      growing = in;
      HistoryReader reader = new HistoryReader(TextInput.utf8(in));
      Entry entry = reader.next();
      while (entry != null && violation.isEmpty()) {
        recorded.add(entry);
        boolean last = entry.type() == EntryType.EVENT && entry.f().equals(Events.END);
        entry = last ? null : reader.next();
      }
      // A line that was cut off by the check itself deserves no notice.
      boolean cutOff = violation.isPresent() || stopped.getAsBoolean();
      RecordedHistory read = soFar(cutOff ? List.of() : reader.notices());
      return new Result(options.interpreted(read), violation);
    } catch (IOException | HistoryException unreadable) {
      throw NoInputException.of(file, unreadable);
    }
  }

  private RecordedHistory soFar(List<String> notices) {
    return RecordedHistory.of(new History(recorded.entries(), notices), HistoryFormat.JSONL);
  }

  /** Called whenever all whole lines that were read have been recorded. */
  private boolean wantsMore() {
    if (stopped.getAsBoolean() || violation.isPresent()) {
      return false;
    }
    int lines = recorded.entries().size();
    if (growing != null && growing.hasCaughtUp() && schedule.isDue(lines)) {
      schedule.begin(lines);
      violation = prefix().flatMap(prefix -> options.ofPrefix(prefix).violationIn(prefix));
      schedule.end();
    }
    if (watch.millis() - reportedMillis >= PROGRESS_MILLIS) {
      reportedMillis = watch.millis();
      progress.accept("%4d s: %d lines".formatted(reportedMillis / 1000, lines));
    }
    return violation.isEmpty();
  }

  /**
   * The history so far, as the checkers read it; empty if later lines may change its meaning. By
   * other tools' conventions, a completion may replace its operation's argument, and the initial
   * value is inferred from the whole history. A file without invocations has no order.
   */
  private Optional<List<Entry>> prefix() {
    List<Entry> lines = recorded.entries();
    if (Meaning.of(lines.getFirst(), HistoryFormat.JSONL) != Meaning.ASSAY
        || lines.stream().noneMatch(line -> line.type() == EntryType.INVOKE)) {
      return Optional.empty();
    }
    ReadHistory prefix = ReadHistory.of(soFar(List.of()).history().entries());
    if (!options.splitsKeys()) {
      return Optional.of(prefix);
    }
    return prefix.ofClients().stream().anyMatch(FollowedCheck::awaitsKey)
        ? Optional.empty()
        : Optional.of(Independent.split(prefix));
  }

  /** Whether an open operation may change an object that only its completion will name. */
  private static boolean awaitsKey(OperationRecord operation) {
    Entry invoke = operation.invoke();
    return operation.completion() == null
        && !Independent.hasKey(invoke)
        && !(invoke.f().equals("read") && Independent.isNothing(invoke));
  }
}
