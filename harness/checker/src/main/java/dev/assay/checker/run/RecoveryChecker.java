package dev.assay.checker.run;

import dev.assay.checker.Checker;
import dev.assay.checker.Limits;
import dev.assay.checker.history.Actor;
import dev.assay.checker.history.Entry;
import dev.assay.checker.history.EntryType;
import dev.assay.checker.history.Events;
import dev.assay.checker.verdict.Explanation;
import dev.assay.checker.verdict.Guarantee;
import dev.assay.checker.verdict.KnownThen;
import dev.assay.checker.verdict.Verdict;
import dev.assay.history.fault.FaultFields;
import dev.assay.history.fault.FaultKind;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

/**
 * Checks the {@code recovers} guarantee: once all faults are healed, the system serves again within
 * its declared recovery time.
 */
public final class RecoveryChecker implements Checker {
  private static final String NAME = "recovers";
  private static final String ANOMALY = "no-recovery";
  private static final String NO_FAULT = "no fault was injected.";

  @Override
  public List<Guarantee> check(List<Entry> history, Limits limits) {
    List<Entry> unhealed = marked(history, Events.HEAL_FAILED);
    if (!unhealed.isEmpty()) {
      return List.of(unhealed(unhealed.getFirst()));
    }
    List<Entry> healings = Events.of(history, Events.HEALED).toList();
    List<Entry> servings = Events.of(history, Events.SERVING).toList();
    boolean complete = Events.of(history, Events.END).findAny().isPresent();
    for (Entry healed : healings) {
      Entry serving =
          servings.stream().filter(each -> each.index() > healed.index()).findFirst().orElse(null);
      if (serving == null) {
        return List.of(complete ? failed(history, healed, neverServed(history, healed)) : cutOff());
      }
      if (millis(serving) > deadlineMillis(healed)) {
        return List.of(failed(history, healed, late(history, healed, serving)));
      }
    }
    if (!complete) {
      return List.of(cutOff());
    }
    if (healings.isEmpty()) {
      return List.of(neverHealed(history));
    }
    long slowest = servings.stream().mapToLong(RecoveryChecker::millis).max().orElse(0);
    String reason =
        "The system served again %d ms after everything was healed%s."
            .formatted(slowest, Events.ours(history) ? "" : ", judging only by its responses");
    Map<String, Object> details = Map.of("millis", slowest);
    return List.of(
        isFaultless(history)
            ? Guarantee.notTested(NAME, NO_FAULT, details)
            : Guarantee.valid(NAME, reason, details));
  }

  private static boolean isFaultless(List<Entry> history) {
    return Events.of(history, Events.RUN).findAny().isPresent()
        && Events.crashes(history).isEmpty()
        && FaultTally.of(history).stream().allMatch(fault -> fault.asked() == 0);
  }

  private static Guarantee unhealed(Entry failed) {
    String reason =
        "Healing the fault %s failed, so no further fault was started: %s."
            .formatted(failed.f(), Events.fields(failed).get(FaultFields.PROOF));
    Map<String, Object> details = Map.of(Events.HEAL_FAILED, true);
    return new Guarantee(NAME, Verdict.UNKNOWN, "", reason, List.of(), List.of(), details);
  }

  private static Guarantee neverHealed(List<Entry> history) {
    return isFaultless(history)
        ? Guarantee.notTested(NAME, NO_FAULT, Map.of())
        : Guarantee.unknown(NAME, "The history does not record when all faults were healed.");
  }

  private static Guarantee cutOff() {
    return Guarantee.unknown(
        NAME, "The history ends early (the harness was killed or interrupted).");
  }

  private static Guarantee failed(List<Entry> history, Entry healed, Guarantee invalid) {
    Guarantee result = blamed(history, healed, invalid.followedBy(errors(history, healed)));
    // The wait ends at the deadline, or earlier if a node has exited.
    long gaveUp =
        Events.of(history, Events.NOT_SERVING).mapToLong(Entry::time).min().orElse(Long.MAX_VALUE);
    long allowed = TimeUnit.MILLISECONDS.toNanos(deadlineMillis(healed));
    long deadline = healed.time() + Math.min(allowed, gaveUp - Math.max(0, healed.time()));
    return result.verdict() == Verdict.INVALID
        ? new GapExcuses(history).recovery(result, healed, deadline)
        : result;
  }

  /** Downgrades a violation to unknown if the harness failed or a fault may still be active. */
  private static Guarantee blamed(List<Entry> history, Entry healed, Guarantee invalid) {
    Set<String> left = FaultTally.notOver(history);
    // These faults are over when the node answers again, which is the very thing checked here.
    left.removeIf(
        word -> FaultKind.of(word).filter(kind -> kind.has(FaultKind.Trait.RESTARTS)).isPresent());
    if (!OpenChanges.excuse(history, healed)) {
      left.removeIf(word -> FaultKind.of(word).equals(Optional.of(FaultKind.MEMBERSHIP)));
    }
    List<Entry> failed = marked(history, Events.HARNESS_FAILED);
    if (!failed.isEmpty()) {
      Entry last = failed.getLast();
      return Guarantee.unknown(
          NAME,
          ("%s The system may not be to blame, because the harness itself failed while it injected"
                  + " or healed the fault %s: %s.")
              .formatted(invalid.reason(), last.f(), Events.fields(last).get(FaultFields.PROOF)));
    }
    return left.isEmpty()
        ? invalid
        : Guarantee.unknown(
            NAME,
            "%s The system may not be to blame, because the fault %s was not proven healed."
                .formatted(invalid.reason(), String.join(", ", left)));
  }

  private static List<Entry> marked(List<Entry> history, String field) {
    return history.stream()
        .filter(entry -> entry.actor() instanceof Actor.Nemesis)
        .filter(entry -> Boolean.TRUE.equals(Events.fields(entry).get(field)))
        .toList();
  }

  private static Guarantee neverServed(List<Entry> history, Entry healed) {
    Map<Actor, Entry> down = down(history);
    String within = within(healed);
    List<String> dead = down.keySet().stream().map(Actor::toString).toList();
    String without = dead.isEmpty() ? "" : " Not running: " + String.join(", ", dead) + ".";
    List<String> story = new ArrayList<>();
    List<Entry> evidence = new ArrayList<>(down.values());
    down.forEach((node, death) ->
        story.add(
            "The process of %s ended at %s (%s) and never ran again."
                .formatted(node, death.moment(), Events.fields(death).get("detail"))));
    Entry start = clockStart(history, healed);
    evidence.add(start);
    story.add("Everything was healed at %s.".formatted(start.moment()));
    Map<String, String> silent = lastAnswers(history);
    Optional<String> leaders = LastRoles.problem(history, silent).filter(_ -> dead.isEmpty());
    story.add(
        leaders
            .map("However, although all nodes answer, %s."::formatted)
            .orElse(
                "However, the nodes were never again all ready and answering client operations."));
    silent.forEach(
        (node, answer) -> story.add("The last response of %s: %.1500s.".formatted(node, answer)));
    story.addAll(silentEndpoints(history, healed));
    boolean named = dead.containsAll(silent.keySet());
    String nodes = named ? "" : " Not serving: %s.".formatted(String.join(", ", silent.keySet()));
    String reason =
        leaders.isPresent()
            ? "The system did not recover%s after everything was healed: %s."
                .formatted(within, leaders.get())
            : "The system did not serve again%s after everything was healed.%s%s"
                .formatted(within, without, nodes);
    return Guarantee.invalid(NAME, ANOMALY, reason, story, evidence)
        .knowing(
            List.of(
                KnownThen.breaks(start, "service must resume%s; it never did".formatted(within))));
  }

  private static String within(Entry healed) {
    long millis = deadlineMillis(healed);
    return millis == Long.MAX_VALUE ? "" : " within %d ms".formatted(millis);
  }

  /** The last answers of the nodes that did not serve in time. */
  private static Map<String, String> lastAnswers(List<Entry> history) {
    Map<String, String> answers = new TreeMap<>();
    Events.of(history, Events.NOT_SERVING)
        .map(Events::fields)
        .forEach(fields -> fields.forEach((node, answer) -> answers.put("" + node, "" + answer)));
    return answers;
  }

  /** Without processes to observe, only the final reads show which nodes did not recover. */
  private static List<String> silentEndpoints(List<Entry> history, Entry healed) {
    if (Events.ours(history)) {
      return List.of();
    }
    Map<String, Boolean> served = new TreeMap<>();
    for (Entry entry : history) {
      if (entry.index() > healed.index()
          && entry.actor() instanceof Actor.Client
          && entry.node() != null) {
        served.merge(entry.node(), entry.type() == EntryType.OK, Boolean::logicalOr);
      }
    }
    served.values().removeIf(ok -> ok);
    return served.isEmpty()
        ? List.of()
        : List.of("No final read succeeded on %s.".formatted(String.join(", ", served.keySet())));
  }

  /** The nodes whose process exited and was not restarted, each with its exit event. */
  private static Map<Actor, Entry> down(List<Entry> history) {
    Map<Actor, Entry> down = new LinkedHashMap<>();
    Events.of(history, Events.DIED).forEach(death -> down.put(death.actor(), death));
    Events.of(history, Events.STARTED)
        .forEach(start ->
            down.computeIfPresent(
                start.actor(), (_, death) -> death.index() < start.index() ? null : death));
    return down;
  }

  private static Guarantee late(List<Entry> history, Entry healed, Entry serving) {
    Entry start = clockStart(history, healed);
    long took = millis(serving);
    long declared = deadlineMillis(healed);
    return Explanation.of(
            "The system took %d ms to serve again after everything was healed; the declared limit"
                + " is %d ms",
            took, declared)
        .then("Everything was healed at %s.", start.moment())
        .then("Then the system had %d ms to serve again.", declared)
        .then("However, it served again only after %d ms.", took)
        .known(start, "service is due within %d ms", declared)
        .broken(serving, "served after %d ms", took)
        .invalid(NAME, ANOMALY);
  }

  /** The end of the last fault if an outage followed it, and otherwise the event itself. */
  private static Entry clockStart(List<Entry> history, Entry healed) {
    return Events.fields(healed).get(Events.OUTAGE_SINCE) instanceof Long index
        ? Events.besideOperations(history)
            .filter(each -> each.index() == index)
            .findFirst()
            .orElse(healed)
        : healed;
  }

  /** The most frequent errors of the probes, and of unanswered operations since the heal. */
  private static List<String> errors(List<Entry> history, Entry healed) {
    long since = clockStart(history, healed).index();
    boolean registers = AnsweredOperations.ofRegisters(Events.run(history));
    ErrorCounts operations = new ErrorCounts();
    history.stream()
        .filter(entry -> entry.index() > since && entry.actor() instanceof Actor.Client)
        .filter(entry -> !AnsweredOperations.isAnswer(entry, registers))
        .forEach(operations::add);
    List<String> sentences = new ArrayList<>();
    Events.of(history, Events.PROBE_ERRORS)
        .forEach(event -> sentences.addAll(ErrorCounts.ofEvent(event).sentences("recovery probe")));
    operations.sentences("operation").forEach(each -> sentences.add("After the heal, " + each));
    return sentences;
  }

  private static long deadlineMillis(Entry healed) {
    return Events.fields(healed).get("deadlineMillis") instanceof Long millis
        ? millis
        : Long.MAX_VALUE;
  }

  private static long millis(Entry serving) {
    return Events.fields(serving).get("millis") instanceof Long millis ? millis : 0;
  }
}
