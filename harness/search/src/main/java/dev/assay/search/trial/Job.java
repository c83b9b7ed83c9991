package dev.assay.search.trial;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import dev.assay.report.suite.SearchSummary;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A trial that is to be run.
 *
 * @param finding the number of the finding that it replays or shrinks; else 0
 * @param alone whether no other trial may run beside it
 * @param state the crash state on which it starts, instead of running the plan; else null
 * @param aim null unless its purpose is a crash
 * @param odds those from which its stretches were drawn; else null
 * @param situations the ids of those at which it is aimed
 */
public record Job(
    Purpose purpose,
    @JsonProperty("script") Trial trial,
    int finding,
    boolean alone,
    @Nullable StateCut state,
    @Nullable CrashAim aim,
    @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Map<String, Integer> odds,
    @JsonInclude(JsonInclude.Include.NON_EMPTY) List<String> situations) {
  public Job(
      Purpose purpose,
      Trial trial,
      int finding,
      boolean alone,
      @Nullable StateCut state,
      @Nullable CrashAim aim) {
    this(purpose, trial, finding, alone, state, aim, null, List.of());
  }

  public Job(Purpose purpose, Trial trial) {
    this(purpose, trial, 0, false, null, null);
  }

  public static Job covering(Trial trial, List<String> situations) {
    return new Job(Purpose.COVER, trial, 0, false, null, null, null, List.copyOf(situations));
  }

  public static Job on(StateCut state, boolean alone) {
    return new Job(Purpose.STATE, Trial.of(""), 0, alone, state, null);
  }

  /** Older journals have {@code features} instead of {@code alone} and {@code aim}. */
  @JsonCreator
  public static Job read(
      Purpose purpose,
      Trial script,
      int finding,
      @Nullable Boolean alone,
      @Nullable StateCut state,
      @Nullable CrashAim aim,
      @Nullable Map<String, Integer> odds,
      @Nullable List<String> situations,
      @Nullable List<String> features) {
    if (features == null) {
      return new Job(
          purpose,
          script,
          finding,
          Boolean.TRUE.equals(alone),
          state,
          aim,
          odds,
          Objects.requireNonNullElse(situations, List.of()));
    }
    CrashAim stored = purpose == Purpose.CRASH ? CrashAim.ofFeatures(features) : null;
    return new Job(purpose, script, finding, features.contains("alone"), state, stored);
  }

  public Job with(Trial other) {
    return new Job(purpose, other, finding, alone, state, aim, odds, situations);
  }

  public String title() {
    return what() + (trial.realTime() ? ", on real time" : "");
  }

  private String what() {
    return switch (purpose) {
      case LEARN ->
          "learn "
              + (trial.phases().isEmpty()
                  ? "sustained writes"
                  : String.join(", ", trial.phases().values()));
      case STATE -> Objects.requireNonNull(state).title();
      case CRASH -> Objects.requireNonNull(aim).title();
      case MIX, VARY -> trial.workload() + " with " + String.join(", ", trial.kinds());
      case LEASE, COVER ->
          trial.workload()
              + (trial.kinds().isEmpty()
                  ? " for %d s without faults".formatted(trial.millis() / 1_000)
                  : " with " + String.join(", ", trial.kinds()));
      case START ->
          trial.workload() + " after a first start with " + String.join(", ", trial.kinds());
      case CHAINS, ALONE, SNAPSHOTS, WALKS, MEMBERS, UNIFORM -> {
        int count = trial.stretches().size();
        Integer nodes = trial.shape().nodes();
        yield "%s with %d %s (%s)%s"
            .formatted(
                trial.workload(),
                count,
                count == 1 ? "stretch" : "stretches",
                SearchSummary.Source.plain(purpose.source()),
                nodes == null || nodes == 1 ? "" : " on " + nodes + " nodes");
      }
      case REPLAY -> "replay finding " + finding;
      case SHRINK, DIAGNOSE -> "shrink finding " + finding;
    };
  }
}
