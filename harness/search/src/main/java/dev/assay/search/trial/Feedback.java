package dev.assay.search.trial;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.assay.report.suite.Activity;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * What a trial has reached. The {@link Corpus} keeps the trials that reach new crash points.
 *
 * @param templates hashes of the templates of its log lines
 * @param roles the sequence of its leaders
 * @param electionMillis the longest wait for a new leader; 0 if there was none
 * @param suspects the stretches that probably caused its violation
 * @param states the crash states at its new points, if it was recorded
 * @param writing null unless it has learned from sustained writes
 * @param trace null unless it ran on virtual time
 * @param nonVoters the nodes that did not vote at its end
 * @param situations how often its history shows each situation, by id
 */
public record Feedback(
    List<CrashPoint> points,
    List<Integer> templates,
    String roles,
    long electionMillis,
    List<Long> suspects,
    List<StateCut> states,
    @Nullable Writing writing,
    @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Trace trace,
    Activity activity,
    @JsonInclude(JsonInclude.Include.NON_EMPTY) List<String> nonVoters,
    @JsonInclude(JsonInclude.Include.NON_EMPTY) Map<String, Long> situations) {
  public static final Feedback NONE = suspecting(List.of());

  public Feedback { // Older journals lack these.
    states = Objects.requireNonNullElse(states, List.of());
    suspects = Objects.requireNonNullElse(suspects, List.of());
    activity = Objects.requireNonNullElse(activity, Activity.NONE);
    nonVoters = Objects.requireNonNullElse(nonVoters, List.of());
    situations = Objects.requireNonNullElse(situations, Map.of());
  }

  public static Feedback suspecting(List<Long> stretches) {
    return new Feedback(
        List.of(),
        List.of(),
        "",
        0,
        stretches,
        List.of(),
        null,
        null,
        Activity.NONE,
        List.of(),
        Map.of());
  }

  /** The feedback of a trial that may have crash points. */
  public static Feedback of(
      List<CrashPoint> points,
      List<Integer> templates,
      String roles,
      long electionMillis,
      @Nullable Writing writing) {
    return new Feedback(
        points,
        templates,
        roles,
        electionMillis,
        List.of(),
        List.of(),
        writing,
        null,
        Activity.NONE,
        List.of(),
        Map.of());
  }

  public Feedback with(
      List<CrashPoint> newPoints, List<Integer> newTemplates, List<StateCut> newStates) {
    return new Feedback(
        newPoints,
        newTemplates,
        roles,
        electionMillis,
        suspects,
        newStates,
        writing,
        trace,
        activity,
        nonVoters,
        situations);
  }

  public Feedback with(List<StateCut> otherStates) {
    return with(points, templates, otherStates);
  }

  public Feedback with(@Nullable Trace otherTrace, Activity otherActivity) {
    return new Feedback(
        points,
        templates,
        roles,
        electionMillis,
        suspects,
        states,
        writing,
        otherTrace,
        otherActivity,
        nonVoters,
        situations);
  }

  public Feedback withNonVoters(List<String> nodes) {
    return new Feedback(
        points,
        templates,
        roles,
        electionMillis,
        suspects,
        states,
        writing,
        trace,
        activity,
        nodes,
        situations);
  }

  public Feedback withSituations(Map<String, Long> counts) {
    return new Feedback(
        points,
        templates,
        roles,
        electionMillis,
        suspects,
        states,
        writing,
        trace,
        activity,
        nonVoters,
        counts);
  }
}
