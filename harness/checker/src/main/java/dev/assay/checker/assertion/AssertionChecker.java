package dev.assay.checker.assertion;

import dev.assay.checker.Checker;
import dev.assay.checker.Limits;
import dev.assay.checker.history.Entry;
import dev.assay.checker.history.Events;
import dev.assay.checker.run.GapExcuses;
import dev.assay.checker.run.RecordedFault;
import dev.assay.checker.verdict.Guarantee;
import dev.assay.checker.verdict.Words;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Checks the {@code assertions} guarantee: no assertion of the server has failed. Each failed
 * assertion is a result of its own, whose anomaly is its message, so that one which is known or
 * waived hides no other. There is no result if the server wrote nothing.
 */
public final class AssertionChecker implements Checker {
  public static final String NAME = "assertions";

  @Override
  public List<Guarantee> check(List<Entry> history, Limits limits) {
    List<Entry> malformed = Events.of(history, Assertion.MALFORMED).toList();
    List<Assertion> all = Assertion.in(history);
    if (all.isEmpty() && malformed.isEmpty()) {
      return List.of();
    }
    List<RecordedFault> faults = RecordedFault.all(history);
    Map<String, List<Entry>> failures = new LinkedHashMap<>();
    Set<String> excused = new TreeSet<>();
    for (Entry event : Events.of(history, Assertion.EVENT).toList()) {
      Assertion failed = Assertion.of(event).filter(Assertion::failed).orElse(null);
      if (failed != null && reportsFault(event, faults, history)) {
        excused.add(failed.message());
      } else if (failed != null) {
        failures.computeIfAbsent(failed.message(), _ -> new ArrayList<>()).add(event);
      }
    }
    Optional<Guarantee> unread = unread(malformed, history);
    if (failures.isEmpty()) {
      return List.of(unread.orElseGet(() -> held(all, excused, malformed)));
    }
    GapExcuses gaps = new GapExcuses(history);
    return Stream.concat(failures.values().stream().map(it -> result(it, gaps)), unread.stream())
        .toList();
  }

  /** An SDK writes each failure only once, so any line that was not read may have been one. */
  private static Optional<Guarantee> unread(List<Entry> malformed, List<Entry> history) {
    List<Entry> unexplained = malformed.stream().filter(it -> !isCutByExit(it, history)).toList();
    if (unexplained.isEmpty()) {
      return Optional.empty();
    }
    Entry first = unexplained.getFirst();
    long lines = lines(unexplained);
    String reason =
        "Assay could not read %d %s of assertions, which may hold a failure. The first, on %s, %s."
            .formatted(
                lines,
                lines == 1 ? "line" : "lines",
                first.actor(),
                Events.fields(first).get("detail"));
    boolean unfinished = Boolean.TRUE.equals(Events.fields(first).get(Assertion.UNFINISHED));
    String advice = unfinished ? " The server must flush the file after each record." : "";
    return Optional.of(
        Guarantee.unknown(NAME, reason + advice)
            .withDetails(Map.of("malformedLines", lines(malformed))));
  }

  /** Whether the event counts only the last line of a process that has died. */
  private static boolean isCutByExit(Entry malformed, List<Entry> history) {
    // Older histories do not have the field.
    if (lines(List.of(malformed)) > 1
        || Boolean.FALSE.equals(Events.fields(malformed).get(Assertion.UNFINISHED))) {
      return false;
    }
    boolean died = false;
    for (Entry event : Events.besideOperations(history).toList()) {
      boolean own = event.actor().equals(malformed.actor());
      if (own && event.f().equals(Events.STARTED)) {
        if (event.index() > malformed.index()) {
          break;
        }
        died = false;
      }
      died |= own && event.f().equals(Events.DIED);
    }
    return died;
  }

  private static long lines(List<Entry> malformed) {
    return malformed.stream()
        .mapToLong(it -> Events.fields(it).get("lines") instanceof Long count ? count : 0)
        .sum();
  }

  /** Whether the node has had a fault of a kind that this failure is known to report. */
  private static boolean reportsFault(
      Entry event, List<RecordedFault> faults, List<Entry> history) {
    List<String> kinds = Events.texts(Events.fields(event), Assertion.REPORTS);
    if (kinds.isEmpty()) {
      return false;
    }
    return faults.stream()
            .filter(fault -> fault.asked().index() < event.index())
            .filter(fault -> kinds.contains(fault.asked().f()))
            .filter(fault -> fault.isApplied() || fault.isProven())
            .anyMatch(fault -> fault.nodes().contains(event.actor().toString()))
        || Events.crashes(history).stream()
            .filter(crash -> crash.index() < event.index())
            .anyMatch(crash -> kinds.contains(String.valueOf(Events.fields(crash).get("kind"))));
  }

  /** An assertion may report a missing system call, as an exit may. */
  private static Guarantee result(List<Entry> failures, GapExcuses gaps) {
    List<Entry> unexplained = failures.stream().filter(it -> !gaps.explainsExit(it)).toList();
    return unexplained.isEmpty()
        ? gaps.exit(violation(failures), failures.getFirst())
        : violation(unexplained);
  }

  private static Guarantee violation(List<Entry> failures) {
    Entry first = failures.getFirst();
    Assertion failed = Assertion.of(first).orElseThrow();
    String reason = "Node %s %s at %s.".formatted(first.actor(), failed.failure(), first.moment());
    List<String> story = new ArrayList<>(List.of(reason));
    if (!failed.source().isEmpty()) {
      story.add("Source: " + failed.source());
    }
    if (!failed.details().isEmpty()) {
      story.add("Details: " + failed.details());
    }
    if (failures.size() > 1) {
      List<String> nodes =
          failures.stream().skip(1).map(it -> it.actor().toString()).distinct().sorted().toList();
      story.add("It failed again later, on " + Words.list(nodes) + ".");
    }
    return Guarantee.invalid(NAME, failed.message(), reason, story, List.of(first))
        .withDetails(Map.of("failures", (long) failures.size()));
  }

  private static Guarantee held(List<Assertion> all, Set<String> excused, List<Entry> malformed) {
    long held = count(all, it -> !it.isCoverage() && it.passed());
    long marks = count(all, Assertion::isCoverage);
    long reached = count(all, it -> it.isCoverage() && it.passed());
    long lines = lines(malformed);
    StringBuilder reason = new StringBuilder();
    if (excused.isEmpty()) {
      reason.append("No assertion of the server failed (%d held).".formatted(held));
    } else {
      reason.append("The only failed assertions report faults that Assay injected: ");
      reason.append(Words.list(excused.stream().map(it -> "“" + it + "”").toList())).append('.');
    }
    if (marks > 0) {
      reason.append(" Coverage assertions reached: %d of %d.".formatted(reached, marks));
    }
    if (lines > 0) {
      reason.append(" Records that a node's exit cut short: %d.".formatted(lines));
    }
    Map<String, Object> details =
        Map.of(
            "held", held,
            "excused", (long) excused.size(),
            "reached", reached,
            "notReached", marks - reached,
            "malformedLines", lines);
    return Guarantee.valid(NAME, reason.toString(), details);
  }

  private static long count(List<Assertion> all, Predicate<Assertion> which) {
    return all.stream().filter(which).map(Assertion::message).distinct().count();
  }
}
