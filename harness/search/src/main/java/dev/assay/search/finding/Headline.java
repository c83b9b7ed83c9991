package dev.assay.search.finding;

import dev.assay.batch.RunFindings;
import dev.assay.batch.Waivers;
import dev.assay.checker.judge.Judge;
import dev.assay.checker.verdict.Guarantee;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;

/**
 * The one violation of a trial that gives a finding both its title and its text.
 *
 * @param cause the title of a node's exit, if that explains it
 */
public record Headline(Guarantee violation, String cause) {
  private static final String SURVIVES = "survives";

  /**
   * Prefers a violation that is not waived, then one that is not passed over, and then one of
   * safety. A node that exits by itself explains a failed recovery, but not lost or stale data.
   *
   * @param exit the title of a node's exit; else empty
   */
  public static Headline of(
      List<Guarantee> broken,
      String exit,
      Predicate<Guarantee> waived,
      Predicate<String> passedOver) {
    Guarantee first =
        broken.stream()
            .min(
                Comparator.comparing(waived::test)
                    .thenComparing(each -> passedOver.test(RunFindings.classOf(each)))
                    .thenComparing(Headline::ofLiveness)
                    .thenComparing(each -> !exit.isEmpty() && !each.name().equals(SURVIVES)))
            .orElseThrow();
    return new Headline(first, ofLiveness(first) ? exit : "");
  }

  /**
   * The other violations that point to bugs of their own: each specific one, and one for all the
   * rest unless this one stands for them.
   *
   * @param unwaived the trial's violations that are not waived
   */
  public List<Headline> further(List<Guarantee> unwaived, String exit) {
    List<Headline> further = new ArrayList<>();
    List<Guarantee> symptoms = new ArrayList<>();
    for (Guarantee each : unwaived) {
      if (!Judge.isSpecific(each.name())) {
        symptoms.add(each);
      } else if (!each.equals(violation)) {
        further.add(new Headline(each, ""));
      }
    }
    if (!symptoms.isEmpty() && Judge.isSpecific(violation.name())) {
      further.add(of(symptoms, exit, _ -> false, _ -> false));
    }
    return further;
  }

  static boolean ofLiveness(Guarantee guarantee) {
    return Judge.LIVENESS.contains(guarantee.name());
  }

  public String anomaly() {
    return cause.isEmpty() ? RunFindings.classOf(violation) : Waivers.NODE_EXITS;
  }

  public String reason() {
    return cause.isEmpty() || violation.name().equals(SURVIVES)
        ? violation.reason()
        : "A node exited. " + violation.reason();
  }
}
