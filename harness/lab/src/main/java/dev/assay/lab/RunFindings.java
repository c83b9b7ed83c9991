package dev.assay.lab;

import dev.assay.checker.judge.Judgement;
import dev.assay.checker.judge.ReportOrder;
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
    return guarantee.name() + ": " + guarantee.anomaly();
  }

  /** The class of a guarantee's most severe anomaly, which a waiver must name. */
  public static String worstClassOf(Guarantee guarantee) {
    return guarantee.name() + ": " + Earliest.worstAnomaly(guarantee);
  }

  public boolean invalid() {
    return verdict == Verdict.INVALID;
  }

  /** Whether the run is invalid with one of these anomaly classes. */
  public boolean shows(Set<String> declared) {
    return invalid() && classes.stream().anyMatch(declared::contains);
  }
}
