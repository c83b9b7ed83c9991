package dev.assay.lab.suite;

import dev.assay.checker.judge.Judgement;
import dev.assay.checker.verdict.Verdict;
import dev.assay.core.run.ErrorText;
import dev.assay.core.run.RunSpec;
import dev.assay.engine.RepeatCommand;
import dev.assay.engine.RunResult;
import dev.assay.lab.PlannedRun;
import dev.assay.lab.RunFindings;
import dev.assay.lab.Waivers;
import dev.assay.lab.Waivers.Waiver;
import dev.assay.report.suite.SuiteTable;
import dev.assay.report.suite.SuiteTable.Status;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A suite's run and its result, with a one-sentence reason. {@code checked} is null if the run was
 * broken or not run; {@code waivers} is empty unless it is waived. {@code cause} is why it broke.
 */
public record SuiteRun(
    PlannedRun planned,
    Status status,
    String reason,
    @Nullable RunResult checked,
    List<Waiver> waivers,
    @Nullable Throwable cause) {
  static SuiteRun of(RunResult checked, Waivers waivers) {
    Judgement judgement = checked.judgement();
    boolean invalid = judgement.verdict() == Verdict.INVALID;
    List<Waiver> covering = invalid ? waivers.covering(checked.spec(), judgement) : List.of();
    Status status = covering.isEmpty() ? Status.valueOf(judgement.verdict().name()) : Status.WAIVED;
    PlannedRun planned = new PlannedRun(checked.spec(), checked.description().faultWords());
    return new SuiteRun(planned, status, judgement.reason(), checked, covering, null);
  }

  /** A run that was not started, or that the user interrupted. */
  static SuiteRun notRun(PlannedRun planned, String reason) {
    return new SuiteRun(planned, Status.NOT_RUN, reason, null, List.of(), null);
  }

  /** A run that could not finish, which implies nothing about the system. */
  static SuiteRun broken(PlannedRun planned, Throwable cause) {
    String reason = ErrorText.message(cause);
    return new SuiteRun(planned, Status.ERROR, reason, null, List.of(), cause);
  }

  /** A status as the terminal and JSON name it, with {@code space} between its words. */
  public static String word(Status status, String space) {
    return status == Status.ERROR ? "broken" : status.word().replace(" ", space);
  }

  Optional<Judgement> judgement() {
    return Optional.ofNullable(checked).map(RunResult::judgement);
  }

  /** The command that repeats it. */
  public String again() {
    return checked == null
        ? RepeatCommand.of(planned.spec(), planned.faultWords())
        : checked.repeatCommand();
  }

  /** The reason, with those of its waivers. */
  public String why() {
    String waived = waivers.stream().map(Waiver::reason).collect(Collectors.joining("; "));
    return waived.isEmpty() ? reason : reason + " (waived: " + waived + ")";
  }

  /** {@code link} turns the path of its report into a link. */
  SuiteTable.Row row(boolean failedBefore, Function<Path, String> link) {
    RunSpec spec = planned.spec();
    var waived = waivers.stream().map(each -> each.reason() + " (until " + each.until() + ")");
    return new SuiteTable.Row(
        status,
        spec.workload(),
        spec.system(),
        spec.faults(),
        spec.seed(),
        failedBefore,
        reason,
        judgement().map(RunFindings::violations).orElse(List.of()),
        waived.collect(Collectors.joining("; ")),
        again(),
        checked == null ? "" : link.apply(checked.files().report()),
        checked == null ? 0 : checked.millis(),
        checked == null ? 0 : checked.judgement().operationsInAll().ok());
  }

  Map<String, Object> json(boolean failedBefore) {
    RunSpec spec = planned.spec();
    Map<String, Object> json = checked == null ? notDone() : checked.json();
    json.put("status", word(status, "-"));
    json.put("workload", spec.workload());
    json.put("system", spec.system());
    json.put("cluster", spec.cluster());
    json.put("kindsAskedFor", spec.faults());
    json.put("failedBefore", failedBefore);
    json.put("again", again());
    json.put("waivers", waivers.stream().map(Waiver::json).toList());
    return json;
  }

  private Map<String, Object> notDone() {
    Map<String, Object> json = new LinkedHashMap<>();
    json.put("verdict", "unknown");
    json.put("reason", reason);
    json.put("guarantees", List.of());
    json.put("seed", planned.spec().seed());
    json.put("operations", Map.of("ok", 0L, "fail", 0L, "info", 0L));
    json.put("faults", Map.of("asked", 0L, "proven", 0L, "kinds", List.of()));
    json.put("leaders", 0L);
    json.put("run", "");
    json.put("millis", 0L);
    return json;
  }
}
