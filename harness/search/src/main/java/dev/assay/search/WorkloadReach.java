package dev.assay.search;

import dev.assay.report.suite.Status;
import dev.assay.search.trial.Job;
import dev.assay.search.trial.Outcome;
import dev.assay.search.trial.Purpose;
import dev.assay.search.trial.StateCut;
import dev.assay.search.trial.Target;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Which workloads a search has not reached. Only trials with a verdict count. */
final class WorkloadReach {
  private final Set<String> tried = new HashSet<>();
  private final Set<String> stretched = new HashSet<>();
  private final Set<String> crashed = new HashSet<>();

  /** The workload of each recording, which the trials of its crash states do not name. */
  private final Map<String, String> recorded = new HashMap<>();

  void add(Outcome outcome) {
    Job job = outcome.job();
    StateCut state = job.state();
    String workload =
        state == null ? job.trial().workload() : recorded.getOrDefault(state.recording(), "");
    outcome.feedback().states().forEach(each -> recorded.put(each.recording(), workload));
    if (outcome.status() != Status.VALID && outcome.status() != Status.INVALID) {
      return;
    }
    tried.add(workload);
    if (!job.trial().stretches().isEmpty()) {
      stretched.add(workload);
    }
    if (state != null || (job.purpose() == Purpose.CRASH && outcome.proven())) {
      crashed.add(workload);
    }
  }

  /** The workloads that no trial with a verdict has run. */
  List<String> unreached(Target target) {
    return target.workloads().stream().filter(each -> !tried.contains(each)).sorted().toList();
  }

  /** Sentences for the user; a single workload needs none. */
  List<String> notes(Target target) {
    List<String> notes = new ArrayList<>();
    List<String> begun = target.workloads().stream().filter(tried::contains).toList();
    if (target.workloads().size() > 1) {
      note(notes, "Workloads that were not reached", target.workloads(), tried);
      List<String> suited = target.stretchWorkloads().stream().filter(begun::contains).toList();
      note(notes, "Workloads that have had no stretch yet", suited, stretched);
      note(
          notes,
          "Workloads that have had no crash at a crash point yet",
          target.triesCrashes() ? begun : List.of(),
          crashed);
    }
    note(
        notes,
        "Workloads that the client supports, but defaults.workloads omits",
        target.scope().clients().unselected(),
        Set.of());
    return notes;
  }

  private static void note(List<String> notes, String title, List<String> all, Set<String> done) {
    List<String> left = all.stream().filter(each -> !done.contains(each)).sorted().toList();
    if (!left.isEmpty()) {
      notes.add(title + ": " + String.join(", ", left) + ".");
    }
  }
}
