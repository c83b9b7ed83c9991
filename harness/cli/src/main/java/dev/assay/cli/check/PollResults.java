package dev.assay.cli.check;

import dev.assay.checker.history.Entry;
import dev.assay.checker.history.EntryType;
import dev.assay.checker.history.Events;
import dev.assay.checker.history.History;
import dev.assay.checker.history.HistoryException;
import dev.assay.checker.history.Nil;
import dev.assay.checker.history.ReadHistory;
import dev.assay.history.formats.HistoryFiles;
import dev.assay.history.formats.HistoryFormat;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Some Jepsen versions omit the results of a Kafka test's final polls from {@code history.edn}, but
 * write them to {@code history.txt}. That file lacks times and rebalances, so only the missing
 * results are taken from it, and only if both files list the same operations.
 */
final class PollResults {
  private PollResults() {}

  /** The history that was read from {@code file}, with a notice if the other file was needed. */
  static History completed(History history, Path file) {
    Path text =
        Stream.of("history.txt", "history.txt.gz")
            .map(file::resolveSibling)
            .filter(Files::isRegularFile)
            .findFirst()
            .orElse(file);
    long missing = countMissing(history.entries());
    if (text.equals(file) || missing == 0) {
      return history;
    }
    List<String> notices = new ArrayList<>(history.notices());
    List<Entry> entries = history.entries();
    try {
      entries = merged(entries, HistoryFiles.read(text, HistoryFormat.JEPSEN_LOG).entries());
      notices.add(
          "%d of %d missing poll results were taken from %s"
              .formatted(missing - countMissing(entries), missing, text.getFileName()));
    } catch (IOException | HistoryException unusable) {
      notices.add(
          "%s cannot supply the missing poll results: %s"
              .formatted(text.getFileName(), unusable.getMessage()));
    }
    return new History(entries, notices);
  }

  private static long countMissing(List<Entry> entries) {
    return entries.stream().filter(PollResults::lacksResult).count();
  }

  private static boolean lacksResult(Entry entry) {
    return entry.type() == EntryType.OK && steps(entry).stream().anyMatch(PollResults::isBarePoll);
  }

  private static boolean isBarePoll(Object step) {
    return step.equals(List.of("poll")) || step.equals(List.of("poll", Nil.NIL));
  }

  private static List<?> steps(Entry entry) {
    return entry.value() instanceof List<?> steps ? steps : List.of();
  }

  private static List<Entry> merged(List<Entry> entries, List<Entry> text) {
    Iterator<Entry> others = text.stream().filter(Events::isOfOperation).iterator();
    List<Entry> merged =
        ReadHistory.packed(
            entries.stream()
                .map(entry -> Events.isOfOperation(entry) ? withResults(entry, others) : entry));
    requireSame(!others.hasNext());
    return merged;
  }

  private static Entry withResults(Entry entry, Iterator<Entry> others) {
    requireSame(others.hasNext());
    Entry other = others.next();
    requireSame(
        entry.actor().equals(other.actor())
            && entry.type() == other.type()
            && entry.f().equals(other.f()));
    if (entry.type() == EntryType.OK && entry.f().equals("send")) {
      requireSame(Collections.indexOfSubList(steps(entry), steps(other)) == 0);
    }
    if (!lacksResult(entry)) {
      return entry;
    }
    List<Object> steps = new ArrayList<>(steps(entry));
    for (int at = 0; at < Math.min(steps.size(), steps(other).size()); at++) {
      if (isBarePoll(steps.get(at)) && isWholePoll(steps(other).get(at))) {
        steps.set(at, steps(other).get(at));
      }
    }
    return entry.withValue(steps);
  }

  /** False if Clojure's printer has abbreviated a list of messages with dots. */
  private static boolean isWholePoll(Object step) {
    return step instanceof List<?> parts
        && parts.size() == 2
        && parts.getFirst().equals("poll")
        && parts.getLast() instanceof Map<?, ?> byKey
        && byKey.values().stream()
            .noneMatch(messages -> messages instanceof List<?> list && list.contains("..."));
  }

  private static void requireSame(boolean same) {
    if (!same) {
      throw new HistoryException("it lists other operations");
    }
  }
}
