package dev.assay.checker.run;

import static dev.assay.checker.run.ProgressChecker.NAME;
import static dev.assay.checker.run.ProgressChecker.NANOS_PER_MILLI;

import dev.assay.checker.history.Entry;
import dev.assay.checker.history.Events;
import dev.assay.checker.history.OperationRecord;
import dev.assay.checker.run.MajoritySilences.Silence;
import dev.assay.checker.run.MajorityWindows.Window;
import dev.assay.checker.verdict.Explanation;
import dev.assay.checker.verdict.Finding;
import dev.assay.checker.verdict.Guarantee;
import dev.assay.checker.verdict.KnownThen;
import dev.assay.checker.verdict.Verdict;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Checks {@code progress} under all faults, for a system that declares a failover time. In each of
 * the {@link MajorityWindows}, the majority must answer a client within that time of the window's
 * start and of each previous answer; otherwise the anomaly is {@code no-progress}.
 */
final class MajorityProgress {

  private final long failoverMillis;
  private final AnsweredOperations answers;
  private final GapExcuses gaps;
  private final Function<Set<Long>, OptionalLong> timer;

  private MajorityProgress(
      long failoverMillis,
      AnsweredOperations answers,
      GapExcuses gaps,
      Function<Set<Long>, OptionalLong> timer) {
    this.failoverMillis = failoverMillis;
    this.answers = answers;
    this.gaps = gaps;
    this.timer = timer;
  }

  static Guarantee check(
      List<Entry> history,
      List<RecordedFault> faults,
      long failoverMillis,
      Function<Set<Long>, OptionalLong> timer) {
    AnsweredOperations answers = AnsweredOperations.of(history);
    MajorityWindows.Found found = MajorityWindows.of(history, faults, answers);
    var progress = new MajorityProgress(failoverMillis, answers, new GapExcuses(history), timer);
    Guarantee result = progress.checkWindows(found.windows());
    long unchecked = found.unrecoveredNanos() / NANOS_PER_MILLI;
    if (result.verdict() != Verdict.VALID) {
      return result;
    }
    return progress.withPartial(
        unchecked > failoverMillis ? withUnchecked(result, unchecked) : result,
        PartialPartitions.windows(history, faults, answers),
        Events.run(history).containsKey(Events.PARTIAL_PARTITIONS));
  }

  /** A stall under a partial partition is a violation if that is claimed, and else a note. */
  private Guarantee withPartial(Guarantee valid, List<Window> windows, boolean claimed) {
    var silences = new MajoritySilences(failoverMillis * NANOS_PER_MILLI, answers);
    for (Window window : windows) {
      Silence silence = silences.firstIn(window);
      if (silence != null) {
        String stall =
            ("majority was fully connected, but no node answered for %s ms, the declared"
                    + " failover time")
                .formatted(failoverMillis);
        return claimed
            ? excused(explainPartialStall(silence, "A " + stall), silence)
            : followedBy(
                valid,
                "Note: During the %s, a %s; the system does not claim partial-partitions."
                    .formatted(window.faults().getFirst().kind, stall),
                "partialStallAtMillis",
                silence.fromNanos() / NANOS_PER_MILLI);
      }
    }
    String tested =
        silences.servedWindows() == 0
            ? "Partial partitions were not tested."
            : "It also served under a partial partition (tested %s)."
                .formatted(times(silences.servedWindows()));
    return claimed ? followedBy(valid, tested, "partialJudged", silences.servedWindows()) : valid;
  }

  private static Guarantee followedBy(Guarantee valid, String sentence, String name, long value) {
    Map<String, Object> details = new TreeMap<>(valid.details());
    details.put(name, value);
    return Guarantee.valid(NAME, valid.reason() + " " + sentence, details);
  }

  private Guarantee explainPartialStall(Silence silence, String stall) {
    long from = silence.fromNanos();
    List<OperationRecord> asked = silence.asked();
    String links =
        silence.window().faults().getFirst().links().stream()
            .map(link -> String.join(" to ", link))
            .collect(Collectors.joining(", "));
    return Explanation.of("%s", stall)
        .then("From %s on, only these links were cut: %s.", silence.window().from().moment(), links)
        .then(
            "From %s on, clients invoked %d operations, and none was answered in time.",
            Entry.moment(from), asked.size())
        .showing(silence.window().from())
        .showing(asked.getFirst())
        .invalid(NAME, "no-progress")
        .followedBy(errors(asked));
  }

  /** Reports an unchecked period longer than the declared time, which could hide an outage. */
  private static Guarantee withUnchecked(Guarantee valid, long millis) {
    Map<String, Object> details = new TreeMap<>(valid.details());
    details.put("uncheckedMillis", millis);
    String unchecked =
        ("a minority was removed for %d ms, but a node of the majority may still have been"
                + " recovering from an earlier fault (it had not answered a client since).")
            .formatted(millis);
    boolean anyWindow = valid.details().containsKey("faults");
    return anyWindow
        ? Guarantee.valid(NAME, valid.reason() + " Not checked: " + unchecked, details)
        : Guarantee.notTested(NAME, unchecked, details);
  }

  private Guarantee checkWindows(List<Window> windows) {
    var silences = new MajoritySilences(failoverMillis * NANOS_PER_MILLI, answers);
    List<Guarantee> stalls = new ArrayList<>();
    for (Window window : windows) {
      Silence silence = silences.firstIn(window);
      if (silence != null) {
        stalls.add(excused(explainStall(silence), silence));
      }
    }
    if (!stalls.isEmpty()) {
      return ProgressChecker.worstStall(stalls);
    }
    List<Long> lengths = silences.windowMillis();
    if (lengths.isEmpty()) {
      return Guarantee.notTested(
          NAME, "no fault removed a minority while the majority was healthy.", Map.of());
    }
    Map<String, Object> details = new TreeMap<>(Map.of("failoverMillis", failoverMillis));
    Set<Long> faults =
        windows.stream()
            .flatMap(it -> it.faults().stream().map(RecordedFault::id))
            .collect(Collectors.toSet());
    OptionalLong slowest = timer.apply(faults);
    slowest.ifPresent(millis -> details.put("millis", millis));
    details.put("judged", (long) silences.servedWindows());
    details.put("faults", (long) lengths.size());
    details.put("longestMillis", Collections.max(lengths));
    return Guarantee.valid(NAME, reason(silences, slowest), details)
        .untestedIf(silences.servedWindows() == 0);
  }

  private Guarantee excused(Guarantee stall, Silence silence) {
    return gaps.stall(
        stall, silence.fromNanos(), silence.fromNanos() + failoverMillis * NANOS_PER_MILLI);
  }

  private String reason(MajoritySilences silences, OptionalLong slowest) {
    List<Long> others = silences.unservedWindowMillis();
    String within =
        slowest.isPresent() ? slowest.getAsLong() + " ms of the injection" : "the limit";
    String answered =
        "With a minority removed, the majority served within %s (tested %s; limit: %d ms)."
            .formatted(within, times(silences.servedWindows()), failoverMillis);
    if (others.isEmpty()) {
      return answered;
    }
    long longest = Collections.max(others);
    String why =
        longest <= failoverMillis
            ? "the longest testable period was %d ms, too short to expect a failover"
                .formatted(longest)
            : "clients sent the majority too few requests in time to measure the failover";
    return silences.servedWindows() == 0
        ? "Not tested: a minority was removed %s, but %s (failover limit: %d ms)."
            .formatted(times(others.size()), why, failoverMillis)
        : "%s Not checked: a minority was also removed %s, but %s."
            .formatted(answered, times(others.size()), why);
  }

  private static String times(int count) {
    return count == 1 ? "once" : count + " times";
  }

  private Guarantee explainStall(Silence silence) {
    Window window = silence.window();
    long from = silence.fromNanos();
    List<OperationRecord> asked = silence.asked();
    String majority = String.join(" and ", window.majority());

    String faults =
        window.faults().stream()
            .map(MajorityProgress::describe)
            .distinct()
            .collect(Collectors.joining(", "));
    List<Entry> evidence = new ArrayList<>(List.of(window.from()));
    evidence.addAll(Finding.lines(asked.getFirst(), asked.getLast()));
    return Guarantee.invalid(
            NAME,
            "no-progress",
            ("The nodes %s were up and reachable by each other and by clients, but"
                    + " answered none of %d operations for %d ms, the declared failover time.")
                .formatted(majority, asked.size(), failoverMillis),
            List.of(
                "Only %s were healthy from %s on, during the %s."
                    .formatted(majority, window.from().moment(), faults),
                "Then their clients invoked %d %s within %d ms, starting at %s."
                    .formatted(
                        asked.size(),
                        asked.size() == 1 ? "operation" : "operations",
                        failoverMillis,
                        Entry.moment(from)),
                "However, none of these operations was answered in that time."),
            evidence)
        .followedBy(errors(asked))
        .knowing(
            List.of(
                KnownThen.after(
                    window.from(),
                    "%s must serve within %d ms".formatted(majority, failoverMillis))));
  }

  private List<String> errors(List<OperationRecord> asked) {
    return ErrorCounts.of(asked.stream().filter(each -> !answers.isAnswered(each)).toList())
        .sentences("operation");
  }

  private static String describe(RecordedFault fault) {
    return "%s of %s"
        .formatted(fault.kind, String.join(" and ", fault.nodes.stream().sorted().toList()));
  }
}
