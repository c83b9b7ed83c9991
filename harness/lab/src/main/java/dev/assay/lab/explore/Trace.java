package dev.assay.lab.explore;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.assay.checker.exercise.StretchPace;
import dev.assay.checker.fault.FaultFields;
import dev.assay.checker.history.Actor;
import dev.assay.checker.history.Entry;
import dev.assay.checker.history.EntryType;
import dev.assay.checker.history.Events;
import dev.assay.core.run.RunDescription;
import dev.assay.core.run.RunSpecJson;
import dev.assay.core.steer.Reached;
import dev.assay.engine.Run;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * What a trial on virtual time has done and reached. The same trial always gives the same value.
 *
 * @param unproven the kinds of fault that it had, but never proved
 * @param compacted whether a node replaced a file while it awaited that; null if it did not
 * @param shrunk null unless it is the result of a diagnosis
 */
record Trace(
    long systemCalls,
    long elections,
    List<Sighting> sightings,
    List<String> unproven,
    boolean datagrams,
    @Nullable Boolean compacted,
    @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Shrunk shrunk) {
  /** A trial costs about this much for its start and its check, and a millisecond for N calls. */
  private static final long FIXED_MILLIS = 300;

  private static final long CALLS_PER_MILLI = 10;

  /**
   * The first occurrence of a {@link Reached.Pair}.
   *
   * @param step the index of the script's step that was waiting; 0 if that is not known
   * @param event how many events that step had waited for
   */
  record Sighting(int hash, int step, int event) {}

  /** The smallest script that shows a violation with this seed, and without omitting operations. */
  record Shrunk(Script script, long seed, boolean minimal) {}

  Trace(
      long systemCalls,
      long elections,
      List<Sighting> sightings,
      List<String> unproven,
      boolean datagrams,
      @Nullable Boolean compacted) {
    this(systemCalls, elections, sightings, unproven, datagrams, compacted, null);
  }

  /** Null for a run on real time. */
  static @Nullable Trace of(Script script, Run.Checked run) throws IOException {
    String calls =
        RunSpecJson.read(run.result().files().run()).hosted().get(RunDescription.SYSTEM_CALLS);
    return calls == null ? null : of(script, run.history(), Long.parseLong(calls));
  }

  static Trace of(Script script, List<Entry> history, long systemCalls) {
    List<Entry> answers =
        history.stream()
            .filter(
                entry -> entry.actor() instanceof Actor.Nemesis && entry.type() == EntryType.INFO)
            .toList();
    Set<String> unproven = new TreeSet<>();
    answers.forEach(answer -> unproven.add(answer.f()));
    answers.stream()
        .filter(answer ->
            begins(answer) && Boolean.TRUE.equals(Events.fields(answer).get(FaultFields.PROVEN)))
        .forEach(answer -> unproven.remove(answer.f()));
    Reached reached = Reached.of(history).orElse(new Reached(List.of(), 0, 0, false));
    List<Sighting> sightings =
        reached.pairs().stream()
            .map(pair ->
                new Sighting(pair.hash(), waiting(script, answers, pair.step()), pair.event()))
            .toList();
    return new Trace(
        systemCalls,
        StretchPace.of(history).map(StretchPace::elections).orElse(0L),
        sightings,
        List.copyOf(unproven),
        reached.datagrams(),
        reached.compactions() + reached.missedCompactions() == 0
            ? null
            : reached.compactions() > 0);
  }

  private static boolean begins(Entry answer) {
    return FaultFields.BEGIN.equals(Events.fields(answer).get(FaultFields.PHASE));
  }

  private static long id(Entry answer) {
    return Events.fields(answer).get(FaultFields.FAULT) instanceof Long id ? id : -1;
  }

  /** A run numbers the faults of its stretches in their order, from that of the first one. */
  private static int waiting(Script script, List<Entry> answers, int completed) {
    if (completed == 0 || completed > answers.size()) {
      return 0;
    }
    Entry last = answers.get(completed - 1);
    long index = id(last) - id(answers.getFirst());
    List<Script.Step> faults = script.faults();
    if (index < 0 || index >= faults.size()) {
      return 0;
    }
    Script.Step begin = faults.get((int) index);
    Script.Step step = begins(last) ? begin : new Script.Step(begin.fault(), "", Map.of(), 0, "");
    int next = script.steps().indexOf(step) + 1;
    return next < script.steps().size() && script.stretchAt(next) == begin.stretch() ? next : 0;
  }

  Trace with(List<Sighting> others) {
    return new Trace(systemCalls, elections, others, unproven, datagrams, compacted, shrunk);
  }

  /** A measure of its duration that does not depend on the machine. */
  long workMillis() {
    return FIXED_MILLIS + systemCalls / CALLS_PER_MILLI;
  }
}
