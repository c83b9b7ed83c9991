package dev.assay.search.trial;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.assay.batch.Circumstances;
import dev.assay.batch.ViolationClass;
import dev.assay.checker.history.ExitReport;
import dev.assay.checker.judge.Judge;
import dev.assay.checker.verdict.AnomalyNames;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * All violations of one trial, as waivers see them.
 *
 * @param classes each as {@code guarantee: anomaly}
 * @param exited whether a node exited
 * @param waived whether all were waived when the trial ran. The numbers of findings depend only on
 *     this, so a search can be resumed with other waivers
 * @param exit the report of that node; null if it has none, or an older version ran the trial
 * @param complete null if an older version listed only each guarantee's worst anomaly
 * @param circumstances null if an older version ran the trial
 * @param titles the {@link ExitReport#TITLES} of the release that wrote {@code exit}, or null
 * @param further the violations that point to other bugs than the trial's title does; null if an
 *     older version ran the trial
 */
public record Violations(
    String workload,
    List<String> classes,
    boolean exited,
    boolean waived,
    @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable ExitReport exit,
    @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Boolean complete,
    @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Circumstances circumstances,
    @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Integer titles,
    @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable List<Further> further) {
  /**
   * A violation that could be the trial's title, with what {@link Outcome} has for that one.
   *
   * @param separate null if an older version ran the trial, whose title names all failed assertions
   */
  public record Further(
      String anomaly,
      String cause,
      String reason,
      List<Long> suspects,
      @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Boolean separate) {
    public Further(String anomaly, String cause, String reason, List<Long> suspects) {
      this(anomaly, cause, reason, suspects, true);
    }
  }

  public Violations(
      String workload,
      List<String> classes,
      boolean exited,
      boolean waived,
      @Nullable ExitReport exit,
      @Nullable Boolean complete,
      @Nullable Circumstances circumstances) {
    this(
        workload,
        classes,
        exited,
        waived,
        exit,
        complete,
        circumstances,
        exit == null ? null : ExitReport.TITLES,
        null);
  }

  public Violations(String workload, List<String> classes, boolean exited, boolean waived) {
    this(workload, classes, exited, waived, null, null, null);
  }

  public Violations with(List<Further> others) {
    return new Violations(
        workload, classes, exited, waived, exit, complete, circumstances, titles, others);
  }

  /** For the trial of an older version, these meet no condition of a waiver. */
  public Circumstances knownCircumstances() {
    Circumstances bare = exited ? Circumstances.EXIT : Circumstances.NONE;
    return Objects.requireNonNullElse(circumstances, bare);
  }

  /** Whether the final reads prove that this guarantee has lost data. */
  public boolean isLasting(String guarantee) {
    return classes.stream()
        .map(ViolationClass::parse)
        .anyMatch(it -> it.guarantee().equals(guarantee) && AnomalyNames.isLasting(it.anomaly()));
  }

  /**
   * One class for each symptom. The anomalies that a missed write causes are one symptom, and the
   * deadlines that are missed after an exit are none.
   */
  public Map<String, String> bySymptom() {
    Map<String, String> symptoms = new LinkedHashMap<>();
    for (String each : classes) {
      ViolationClass seen = ViolationClass.parse(each);
      boolean deadline = seen.isMissedDeadline();
      boolean alike =
          !Judge.isSpecific(seen.guarantee()) && AnomalyNames.isMissedWrite(seen.anomaly());
      if (!deadline || !exited) {
        symptoms.putIfAbsent(alike || deadline ? seen.guarantee() : each, each);
      }
    }
    return symptoms;
  }
}
