package dev.assay.suite;

import dev.assay.batch.PlannedRun;
import dev.assay.batch.RunFindings;
import dev.assay.batch.Waivers.Waiver;
import dev.assay.checker.judge.Judgement;
import dev.assay.checker.run.FaultTally;
import dev.assay.core.run.ErrorText;
import dev.assay.core.run.FaultPolicy;
import dev.assay.core.run.RunSpec;
import dev.assay.engine.RepeatCommand;
import dev.assay.engine.RunResult;
import dev.assay.report.suite.Case;
import dev.assay.report.suite.Status;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A suite's run and its result, with a one-sentence reason. {@code checked} is null if the run was
 * broken or not run; {@code waivers} is empty unless it is waived. {@code cause} is why it broke.
 *
 * @param situations how often its history shows each situation
 */
public record SuiteRun(
    SuiteCase test,
    Status status,
    String reason,
    @Nullable RunResult checked,
    List<Waiver> waivers,
    @Nullable Throwable cause,
    Map<String, Long> situations) {
  /**
   * {@code covering} is empty unless the run is invalid and waived. An aimed run without a verdict
   * is left out, since its situations then stay open, and the required ones are tried again.
   */
  static SuiteRun of(
      SuiteCase test, RunResult checked, List<Waiver> covering, Map<String, Long> situations) {
    Judgement judgement = checked.judgement();
    Status status = covering.isEmpty() ? Status.valueOf(judgement.verdict().name()) : Status.WAIVED;
    if (status == Status.UNKNOWN && test.cover() != null) {
      String why = "No verdict, so its situations do not count. " + judgement.reason();
      return new SuiteRun(test, Status.LEFT_OUT, why, checked, covering, null, Map.of());
    }
    return new SuiteRun(test, status, judgement.reason(), checked, covering, null, situations);
  }

  /** A run that was not started, or was stopped before its verdict. */
  static SuiteRun notRun(SuiteCase test, String reason) {
    return new SuiteRun(test, Status.NOT_RUN, reason, null, List.of(), null, Map.of());
  }

  /** A run that was not started, and that the suite's verdict does not need. */
  static SuiteRun leftOut(SuiteCase test, String reason) {
    return new SuiteRun(test, Status.LEFT_OUT, reason, null, List.of(), null, Map.of());
  }

  /** A run that could not finish, which implies nothing about the system. */
  static SuiteRun broken(SuiteCase test, Throwable cause) {
    String reason = ErrorText.message(cause);
    return new SuiteRun(test, Status.ERROR, reason, null, List.of(), cause, Map.of());
  }

  /** A status as the terminal and JSON name it, with {@code space} between its words. */
  public static String word(Status status, String space) {
    return status == Status.ERROR ? "broken" : status.word().replace(" ", space);
  }

  /** The run as it was executed, or else as it was planned. */
  public PlannedRun planned() {
    return checked == null
        ? test.run()
        : new PlannedRun(checked.spec(), checked.description().faultWords(), test.run().plan());
  }

  /** Whether it has neither a verdict nor an error. */
  public boolean isUndone() {
    return status == Status.NOT_RUN || status == Status.LEFT_OUT;
  }

  /** The kinds of fault that were requested, and those that its stretches or its failover added. */
  List<String> kinds() {
    List<FaultTally> had = judgement().map(Judgement::faults).orElse(List.of());
    Stream<String> added = had.stream().filter(it -> it.proven() > 0).map(FaultTally::kind);
    return Stream.concat(planned().spec().faults().stream(), added).distinct().sorted().toList();
  }

  Optional<Judgement> judgement() {
    return Optional.ofNullable(checked).map(RunResult::judgement);
  }

  /**
   * The command that repeats it. A schedule that broke without a result gets drawn faults of its
   * kinds, and one that has not run has no command.
   */
  public String again() {
    if (checked != null) {
      return checked.faithfulCommand();
    }
    PlannedRun run = test.run();
    if (run.plan() == null) {
      return RepeatCommand.of(run.spec(), run.faultWords());
    }
    FaultPolicy usual = FaultPolicy.DEFAULT.steadyIf(run.spec().faultPolicy().steady());
    return status == Status.ERROR
        ? RepeatCommand.of(run.spec().withFaultPolicy(usual), run.faultWords())
        : "";
  }

  /** The reason, with those of its waivers. */
  public String why() {
    String waived = waivers.stream().map(Waiver::reason).collect(Collectors.joining("; "));
    return waived.isEmpty() ? reason : reason + " (waived: " + waived + ")";
  }

  /** {@code link} turns the path of its report into a link. */
  Case asCase(Function<Path, String> link) {
    RunSpec spec = planned().spec();
    var waived = waivers.stream().map(each -> each.reason() + " (until " + each.until() + ")");
    Case.Run run =
        new Case.Run(
            spec.workload(),
            spec.system(),
            kinds(),
            spec.seed(),
            test.failedBefore(),
            test.cover() != null,
            judgement().map(RunFindings::violations).orElse(List.of()),
            waived.collect(Collectors.joining("; ")),
            checked == null ? 0 : checked.millis(),
            checked == null ? 0 : checked.judgement().operationsInAll().ok());
    String report = checked == null ? "" : link.apply(checked.files().report());
    return new Case(test.name(), status, why(), again(), report, run, List.of());
  }

  /** The object that {@code assay run} prints, plus the run's place in the suite. */
  public Map<String, Object> json() {
    RunSpec spec = planned().spec();
    Map<String, Object> json = checked == null ? notDone() : checked.json();
    json.put("status", word(status, "-"));
    json.put("name", test.name());
    json.put("workload", spec.workload());
    json.put("system", spec.system());
    json.put("cluster", spec.cluster());
    json.put("kindsAskedFor", spec.faults());
    json.put("failedBefore", test.failedBefore());
    json.put("again", again());
    json.put("waivers", waivers.stream().map(Waiver::json).toList());
    return json;
  }

  private Map<String, Object> notDone() {
    Map<String, Object> json = new LinkedHashMap<>();
    json.put("verdict", "unknown");
    json.put("reason", reason);
    json.put("guarantees", List.of());
    json.put("seed", test.run().spec().seed());
    json.put("operations", Map.of("ok", 0L, "fail", 0L, "info", 0L));
    json.put("faults", Map.of("asked", 0L, "proven", 0L, "kinds", List.of()));
    json.put("leaders", 0L);
    json.put("run", "");
    json.put("millis", 0L);
    return json;
  }
}
