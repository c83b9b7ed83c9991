package dev.assay.batch;

import dev.assay.checker.judge.Judgement;
import dev.assay.checker.judge.ReportOrder;
import dev.assay.checker.verdict.AnomalyNames;
import dev.assay.checker.verdict.Earliest;
import dev.assay.checker.verdict.Guarantee;
import dev.assay.checker.verdict.Verdict;
import dev.assay.core.run.RunSpec;
import java.util.List;
import java.util.Set;

/** A run's result from its history alone; each class is {@code guarantee: worst anomaly}. */
public record RunFindings(RunSpec spec, Verdict verdict, List<String> classes, String reason) {
  public static RunFindings of(RunSpec spec, Judgement judgement) {
    var classes = violations(judgement).stream().map(RunFindings::worstClassOf).sorted().distinct();
    return new RunFindings(spec, judgement.verdict(), classes.toList(), judgement.reason());
  }

  public static List<Guarantee> violations(Judgement judgement) {
    return ReportOrder.violations(judgement.guarantees());
  }

  public static String classOf(Guarantee guarantee) {
    return ViolationClass.of(guarantee).text();
  }

  private static String worstClassOf(Guarantee guarantee) {
    return new ViolationClass(guarantee.name(), Earliest.worstAnomaly(guarantee)).text();
  }

  /** The classes of all of a guarantee's anomalies, each of which needs a waiver. */
  public static List<String> classesOf(Guarantee guarantee) {
    return AnomalyNames.of(guarantee).stream()
        .map(each -> new ViolationClass(guarantee.name(), each).text())
        .toList();
  }

  public boolean invalid() {
    return verdict == Verdict.INVALID;
  }

  /** Whether the run is invalid with one of these anomaly classes. */
  public boolean shows(Set<String> declared) {
    return invalid() && classes.stream().anyMatch(each -> isAmong(each, declared));
  }

  /** Whether a node lacks a missed write until the end may depend on the run's later faults. */
  private static boolean isAmong(String seen, Set<String> declared) {
    ViolationClass own = ViolationClass.parse(seen);
    return declared.contains(seen)
        || (own.anomaly().equals(AnomalyNames.MISSING_AT_END)
            && declared.stream()
                .map(ViolationClass::parse)
                .filter(it -> it.guarantee().equals(own.guarantee()))
                .anyMatch(it -> AnomalyNames.isMissedWrite(it.anomaly())));
  }
}
