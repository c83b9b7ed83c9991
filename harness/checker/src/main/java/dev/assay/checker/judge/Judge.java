package dev.assay.checker.judge;

import dev.assay.checker.Checker;
import dev.assay.checker.Limits;
import dev.assay.checker.history.Disconnection;
import dev.assay.checker.history.Entry;
import dev.assay.checker.history.Events;
import dev.assay.checker.history.HistoryException;
import dev.assay.checker.history.Overrun;
import dev.assay.checker.history.ReadHistory;
import dev.assay.checker.lease.GrantChecker;
import dev.assay.checker.lease.LeaseKeptChecker;
import dev.assay.checker.run.CircumstanceFinder;
import dev.assay.checker.run.FaultTally;
import dev.assay.checker.run.GapExcuses;
import dev.assay.checker.run.MetGap;
import dev.assay.checker.verdict.Guarantee;
import dev.assay.checker.verdict.Verdict;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** Runs all checkers on a history and merges their verdicts. */
public final class Judge {
  /** The guarantees that are not about safety. */
  public static final Set<String> LIVENESS =
      Set.of("survives", "recovers", "progress", GrantChecker.NAME, LeaseKeptChecker.NAME);

  /**
   * Whether each anomaly of a guarantee points to a bug of its own. Those of the other guarantees
   * are symptoms, of which one bug can have several and several bugs the same.
   */
  public static boolean isSpecific(String guarantee) {
    return guarantee.matches(
        "assertions|failed-writes|watch-(range|ordered|gapless|atomic|resumable|progress)");
  }

  private Judge() {}

  /**
   * Checks a complete history. Each checker gets the full limits; if one throws, its guarantee is
   * unknown, with the exception as the reason.
   *
   * @throws HistoryException if the history is inconsistent, so that no checker could read it
   */
  public static Judgement judge(List<Entry> entries, List<Checker> checkers, Limits limits) {
    ReadHistory history = ReadHistory.of(entries);
    List<Guarantee> guarantees = new ArrayList<>();
    Disconnection lost = Disconnection.in(history).orElse(null);
    Overrun overrun = Overrun.in(history).orElse(null);
    ReadHistory connected = lost == null ? history : ReadHistory.of(lost.before(history));
    ReadHistory checked = overrun == null ? connected : ReadHistory.of(overrun.before(connected));
    for (Checker checker : checkers) {
      ask(checker, checked, limits).stream()
          .map(each -> MissingAtEnd.addedTo(each, checked))
          .map(each -> LikeliestCause.addedTo(each, checked))
          .forEach(each -> guarantees.add(CircumstanceFinder.addedTo(each, checked)));
    }
    if (overrun != null) {
      // Of a run that was cut short, only a violation says something.
      guarantees.removeIf(each -> each.verdict() != Verdict.INVALID);
      guarantees.addFirst(Guarantee.unknown("bounded", overrun.reason()));
    }
    if (lost != null) {
      // A host that is about to fail can explain any of these.
      guarantees.removeIf(each -> LIVENESS.contains(each.name()));
      guarantees.addFirst(Guarantee.unknown("connected", lost.reason()));
    }
    addLimitsOfEmulation(history, guarantees);
    MissedSyncs.excuse(guarantees, history);
    RefusedAnswers.addTo(guarantees, history);
    Verdict verdict = Verdict.merge(guarantees.stream().map(Guarantee::verdict).toList());
    List<OperationTally> operations = OperationTally.of(history);
    return new Judgement(
        verdict,
        reason(guarantees),
        guarantees,
        operations,
        FaultTally.kindsAskedFor(history),
        FaultTally.of(history),
        LeaderSeen.of(history),
        OutageWarning.of(history, verdict, operations),
        MetGap.all(history));
  }

  private static void addLimitsOfEmulation(List<Entry> history, List<Guarantee> guarantees) {
    new GapExcuses(history)
        .failedStart()
        .ifPresent(excused -> {
          guarantees.removeIf(
              each -> each.verdict() != Verdict.INVALID || LIVENESS.contains(each.name()));
          guarantees.addFirst(excused);
        });
    Events.of(history, Events.REPLAY_DIFFERS)
        .map(event -> String.valueOf(Events.fields(event).get("detail")))
        .findFirst()
        .ifPresent(how -> guarantees.add(Guarantee.unknown(Events.REPEATS, how)));
  }

  /** A checker may be third-party code, so its failures are caught and reported. */
  @SuppressWarnings("CatchingUnchecked")
  private static List<Guarantee> ask(Checker checker, List<Entry> history, Limits limits) {
    try {
      return checker.check(history, limits);
    } catch (OutOfMemoryError full) {
      return List.of(Guarantee.unknown(name(checker), outOfMemory()));
    } catch (RuntimeException | StackOverflowError | AssertionError e) {
      return List.of(
          Guarantee.unknown(name(checker), "The checker itself failed: %s.".formatted(e)));
    }
  }

  private static String name(Checker checker) {
    String name = checker.getClass().getSimpleName();
    return name.isEmpty() ? checker.getClass().getName() : name;
  }

  /** The message for a history that does not fit in the heap. */
  public static String outOfMemory() {
    long megabytes = Runtime.getRuntime().maxMemory() >> 20;
    return ("The history does not fit in %d MB. Run assay check with a higher limit:"
            + " --memory %dg.")
        .formatted(megabytes, Math.max(2, Math.ceilDiv(2 * megabytes, 1024)));
  }

  private static String reason(List<Guarantee> guarantees) {
    return ReportOrder.of(guarantees).stream()
        .findFirst()
        .map(Guarantee::reason)
        .orElse("Nothing was checked.");
  }
}
