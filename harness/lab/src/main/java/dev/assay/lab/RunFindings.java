package dev.assay.lab;

import dev.assay.checker.judge.Judgement;
import dev.assay.checker.verdict.Guarantee;
import dev.assay.checker.verdict.Verdict;
import dev.assay.core.run.RunSpec;
import dev.assay.engine.bugs.Hunt;
import java.util.List;

/**
 * The result of one run, from its history alone.
 *
 * @param classes every class of anomaly that was seen, as {@code guarantee: anomaly}
 */
public record RunFindings(RunSpec spec, Verdict verdict, List<String> classes, String reason) {
  public static RunFindings of(RunSpec spec, Judgement judgement) {
    var classes = violations(judgement).stream().map(RunFindings::classOf).sorted().distinct();
    return new RunFindings(spec, judgement.verdict(), classes.toList(), judgement.reason());
  }

  /** The guarantees that a run broke. */
  public static List<Guarantee> violations(Judgement judgement) {
    return judgement.guarantees().stream().filter(it -> it.verdict() == Verdict.INVALID).toList();
  }

  /** How a class of anomaly is written. */
  public static String classOf(Guarantee guarantee) {
    return guarantee.name() + ": " + guarantee.anomaly();
  }

  public boolean invalid() {
    return verdict == Verdict.INVALID;
  }

  /** Whether it is invalid in a class that the bug declares. */
  public boolean shows(Hunt hunt) {
    return invalid() && classes.stream().anyMatch(hunt.declared()::contains);
  }
}
