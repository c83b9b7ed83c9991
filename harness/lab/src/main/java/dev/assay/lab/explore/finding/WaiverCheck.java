package dev.assay.lab.explore.finding;

import dev.assay.checker.judge.Judge;
import dev.assay.lab.ViolationClass;
import dev.assay.lab.Waivers;
import dev.assay.lab.Waivers.Waiver;
import dev.assay.lab.explore.trial.Violations;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/** Applies waivers to the trials of a search on one system. */
public record WaiverCheck(Waivers waivers, String system) {
  public static final WaiverCheck NONE = new WaiverCheck(Waivers.NONE, "");

  /** A waiver may also name a finding's title, which stands for all consequences of an exit. */
  public Optional<Waiver> find(String workload, String violation, boolean exited) {
    ViolationClass seen = ViolationClass.parse(violation);
    return waivers
        .find(workload, system, seen.guarantee(), seen.anomaly())
        .or(() ->
            exited && Judge.LIVENESS.contains(seen.guarantee())
                ? find(workload, Headline.NODE_EXITS, false)
                : Optional.empty());
  }

  /** The waivers for the violations of these trials; empty if any violation is not covered. */
  public List<Waiver> covering(Collection<Violations> trials) {
    List<Optional<Waiver>> found =
        trials.stream()
            .flatMap(trial ->
                trial.classes().stream().map(each -> find(trial.workload(), each, trial.exited())))
            .toList();
    return found.contains(Optional.<Waiver>empty())
        ? List.of()
        : found.stream().flatMap(Optional::stream).distinct().toList();
  }
}
