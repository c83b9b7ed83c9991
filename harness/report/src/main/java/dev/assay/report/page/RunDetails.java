package dev.assay.report.page;

import dev.assay.core.run.FaultPolicy;
import dev.assay.core.run.RunSpec;
import dev.assay.report.history.ReportInput;
import dev.assay.report.text.Wording;
import java.util.LinkedHashMap;
import java.util.Map;

/** The options of a run that Assay has executed. */
final class RunDetails {
  private RunDetails() {}

  /** By their headings; those that the run does not have are left out. */
  static Map<String, String> of(PageModel model) {
    RunSpec spec = model.input().spec();
    Map<String, String> all = new LinkedHashMap<>();
    all.put("System", model.input().system().name());
    all.put("Cluster", spec.cluster() + ", " + Wording.count(spec.nodes(), "node"));
    model
        .history()
        .groups()
        .forEach((group, nodes) -> all.put("Group " + group, String.join(", ", nodes)));
    all.put("Endpoints", String.join(", ", spec.own().endpoints()));
    all.put("Client", spec.own().client());
    all.put("Description", spec.own().file());
    all.put("Plugin", spec.own().plugin());
    all.put("Workload", spec.workload());
    all.put("Clients", Integer.toString(spec.concurrency()));
    all.put("Rate", spec.rate() > 0 ? spec.rate() + " operations per second" : "unlimited");
    all.put("Time limit", Wording.lasting(spec.timeLimitMillis() * 1_000_000));
    all.put("Faults", faults(model));
    all.put("Seed", Long.toString(spec.seed()));
    all.put("Variety", spec.variety().text());
    all.put("Seeded bug", spec.bug());
    all.values().removeIf(String::isEmpty);
    return all;
  }

  private static String faults(PageModel model) {
    ReportInput input = model.input();
    String kinds = input.spec().faults().isEmpty() ? "none" : String.join(", ", input.faultKinds());
    if (model.hasStretches()) {
      return kinds + "; in stretches, timed by the cluster's reactions";
    }
    FaultPolicy policy = input.spec().faultPolicy();
    String times = "; duration %s, interval %s".formatted(policy.duration(), policy.interval());
    return kinds + (policy.paced() ? times : "");
  }
}
