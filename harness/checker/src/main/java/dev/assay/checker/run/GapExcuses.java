package dev.assay.checker.run;

import dev.assay.checker.history.Actor;
import dev.assay.checker.history.Entry;
import dev.assay.checker.history.Events;
import dev.assay.checker.verdict.Guarantee;
import dev.assay.checker.verdict.Verdict;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Decides which {@linkplain Events#GAP gaps} of the emulation could explain an exit, a stall or a
 * failed start. No gap excuses a violation of safety: a difference that could corrupt data ends the
 * run at once. For the same reason, a node's gap has no effect on its later starts. A missed
 * deadline may also be excused by {@link UnpreparedNodes} or {@link Events#UNSHIFTED_DEADLINES}.
 */
public final class GapExcuses {
  /** The detail of an unknown result that holds the gap which could explain it. */
  public static final String DETAIL = "gap";

  private static final int NAMED_GAPS = 3;
  private static final Set<String> RELEVANT =
      Set.of(Events.GAP, Events.STARTED, Events.DIED, Events.CRASH, Events.NOT_STARTED);

  private final List<Entry> events;

  /** Without those that Linux has too. The latest is first, since it is the likeliest cause. */
  private final List<Entry> gaps;

  private final UnpreparedNodes unprepared;
  private final boolean unshifted;

  public GapExcuses(List<Entry> history) {
    unprepared = new UnpreparedNodes(history);
    unshifted =
        Events.besideOperations(history)
            .anyMatch(it -> Boolean.TRUE.equals(Events.fields(it).get(Events.UNSHIFTED_DEADLINES)));
    events = Events.besideOperations(history).filter(it -> RELEVANT.contains(it.f())).toList();
    gaps =
        Events.of(events, Events.GAP)
            .filter(it -> !MetGap.of(it).alsoOnLinux())
            .toList()
            .reversed();
  }

  /** Whether a gap could explain this {@link Events#DIED} event. */
  public boolean explainsExit(Entry death) {
    return !ofExit(death).isEmpty();
  }

  /**
   * The earlier gaps of the same start of the node, and those of the hooks that have changed it.
   */
  private List<Entry> ofExit(Entry death) {
    String node = death.actor().toString();
    return gaps.stream()
        .filter(gap -> gap.index() < death.index())
        .filter(gap ->
            gap.actor().equals(death.actor())
                || Events.texts(Events.fields(gap), Events.ACTS_ON).contains(node))
        .filter(gap -> !hasEnded(gap, end -> end.index() < death.index()))
        .toList();
  }

  /** The violation, or an unknown result if a gap could explain this exit or failed assertion. */
  public Guarantee exit(Guarantee violated, Entry death) {
    return excused(violated, ofExit(death));
  }

  /** The same for a majority's silence. Any client, hook or running node may have caused it. */
  public Guarantee stall(Guarantee violated, long fromNanos, long deadlineNanos) {
    Guarantee result = excused(violated, until(deadlineNanos, end -> end.time() <= fromNanos));
    return overslept(unprepared.excused(result, fromNanos, deadlineNanos));
  }

  /** The same for a recovery, which also needs the nodes that have exited for good. */
  Guarantee recovery(Guarantee violated, Entry healed, long deadlineNanos) {
    Predicate<Entry> replaced =
        end -> end.f().equals(Events.CRASH) || (end.index() < healed.index() && isRestarted(end));
    Guarantee result = excused(violated, until(deadlineNanos, replaced));
    long from = Math.min(healed.time(), deadlineNanos);
    return overslept(unprepared.excused(result, from, deadlineNanos));
  }

  private Guarantee overslept(Guarantee missed) {
    return unshifted && missed.verdict() == Verdict.INVALID
        ? Guarantee.unknown(
            missed.name(),
            missed.reason()
                + " The system may not be to blame, because it sleeps until times on the wall"
                + " clock, which a clock fault could not shift. Install libfaketime and link the"
                + " server dynamically, or use --cluster virtual.")
        : missed;
  }

  /** The only result of a run that did not start, if a gap could explain that. */
  public Optional<Guarantee> failedStart() {
    Entry failed = Events.of(events, Events.NOT_STARTED).findFirst().orElse(null);
    if (failed == null) {
      return Optional.empty();
    }
    List<Entry> exits =
        Events.of(events, Events.DIED)
            .filter(death -> !Boolean.TRUE.equals(Events.fields(death).get("provoked")))
            .toList();
    // The first exit is the reason, and the other nodes may only have followed.
    List<Entry> causes =
        exits.isEmpty() ? until(failed.time(), _ -> true) : ofExit(exits.getFirst());
    String reason = "The cluster did not start: %s.".formatted(Events.fields(failed).get("detail"));
    return causes.isEmpty() ? Optional.empty() : Optional.of(unknown("starts", reason, causes));
  }

  private List<Entry> until(long nanos, Predicate<Entry> earlyEnd) {
    return gaps.stream().filter(gap -> gap.time() <= nanos && !hasEnded(gap, earlyEnd)).toList();
  }

  /** Whether the program that met the gap has an end that passes the test. */
  private boolean hasEnded(Entry gap, Predicate<Entry> test) {
    return events.stream()
        .filter(each -> each.index() > gap.index())
        .filter(each ->
            each.f().equals(Events.CRASH)
                || (each.f().equals(Events.DIED)
                    && gap.actor() instanceof Actor.Node
                    && each.actor().equals(gap.actor())))
        .anyMatch(test);
  }

  private boolean isRestarted(Entry death) {
    return Events.of(events, Events.STARTED)
        .anyMatch(start -> start.index() > death.index() && start.actor().equals(death.actor()));
  }

  private static Guarantee excused(Guarantee violated, List<Entry> causes) {
    return causes.isEmpty() ? violated : unknown(violated.name(), violated.reason(), causes);
  }

  private static Guarantee unknown(String name, String failure, List<Entry> causes) {
    List<String> texts = MetGap.all(causes).stream().map(MetGap::text).toList();
    int named = Math.min(NAMED_GAPS, texts.size());
    String reason =
        ("%s A gap of --cluster virtual could explain that: %s%s. Use --cluster namespace for a"
                + " verdict.")
            .formatted(
                failure,
                String.join("; ", texts.subList(0, named)),
                named < texts.size() ? " (and " + (texts.size() - named) + " more)" : "");
    return new Guarantee(
        name, Verdict.UNKNOWN, "", reason, List.of(), List.of(), Map.of(DETAIL, texts.getFirst()));
  }
}
