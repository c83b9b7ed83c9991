package dev.assay.tools.hunt;

import dev.assay.batch.RunFindings;
import dev.assay.checker.verdict.Verdict;
import dev.assay.core.run.TimeRange;
import dev.assay.testbed.bugs.BugScenario;
import dev.assay.testbed.bugs.SearchTarget;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.StringJoiner;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A target's searches, in base seed order. JSON fields may be added, never renamed. */
record SearchScore(SearchTarget target, List<BugSearch> searches) {
  /** The share of the base seeds from which a bug must be caught. */
  private static final double LEAST_RATE = 0.95;

  /** The share of base seeds that caught the bug, or flagged the negative control. */
  double rate() {
    var hits = Set.of(SearchOutcome.CAUGHT, SearchOutcome.NOT_EQUIVALENT, SearchOutcome.FLAGGED);
    return searches.stream()
        .collect(Collectors.averagingInt(c -> hits.contains(c.outcome()) ? 1 : 0));
  }

  Verdict verdict() {
    return outcome().verdict();
  }

  /** The worst result, except that a bug need not be caught from every base seed. */
  SearchOutcome outcome() {
    List<SearchOutcome> all = searches.stream().map(BugSearch::outcome).sorted().toList();
    if (all.isEmpty()) {
      return SearchOutcome.NOT_DONE;
    }
    boolean enough = Collections.frequency(all, SearchOutcome.CAUGHT) >= all.size() * LEAST_RATE;
    boolean sound = !all.contains(SearchOutcome.NOT_CLEAN) && !all.contains(SearchOutcome.BROKEN);
    return enough && sound ? SearchOutcome.CAUGHT : all.getLast();
  }

  long runs() {
    return searches.stream().mapToLong(search -> search.runs().size()).sum();
  }

  long cpuMillis() {
    return searches.stream().mapToLong(BugSearch::cpuMillis).sum();
  }

  /** The classes of anomaly that were seen, sorted. */
  List<String> seen() {
    Stream<RunFindings> caught = searches.stream().flatMap(search -> search.caught().stream());
    return caught.flatMap(run -> run.classes().stream()).distinct().sorted().toList();
  }

  /** The number of runs from each base seed, and the anomalies seen. */
  String seeds() {
    List<String> runs = searches.stream().map(search -> "" + search.runs().size()).toList();
    return "runs per base seed: "
        + String.join(" ", runs)
        + (seen().isEmpty() ? "" : "  " + seen());
  }

  /** The declaration and the result as JSON. */
  Map<String, Object> json() {
    Map<String, Object> entry = target.json();
    List<String> seen = seen();
    entry.put("ending", outcome().word());
    // A visible bug must be caught as declared; for other targets one invalid run counts.
    boolean visible = !target.declared().isEmpty();
    entry.put("caught", visible ? outcome() == SearchOutcome.CAUGHT : rate() > 0);
    Stream<String> declared = seen.stream().filter(target.declared()::contains);
    entry.put("anomaly", declared.findFirst().orElse(seen.isEmpty() ? "" : seen.getFirst()));
    entry.put("seen", seen);
    entry.put("rate", rate());
    entry.put("runs", runs());
    entry.put("millis", searches.stream().mapToLong(BugSearch::millis).sum());
    entry.put("cpuMillis", cpuMillis());
    entry.put("bases", searches.stream().map(BugSearch::json).toList());
    return entry;
  }

  /** The declaration, as the page lists it. */
  Map<String, String> facts() {
    Map<String, String> facts = new LinkedHashMap<>();
    boolean control = target.isControl();
    facts.put(control ? "Possible false alarm" : "Origin", target.about().origin());
    facts.put(control ? "Holds" : "Violates", target.about().guarantee());
    addScenario(facts);
    if (!target.declared().isEmpty()) {
      facts.put("Expected anomalies", String.join(", ", target.declared()));
    }
    return facts;
  }

  private void addScenario(Map<String, String> facts) {
    BugScenario scenario = target.scenario();
    List<String> sizes = scenario.nodes().stream().distinct().map(String::valueOf).toList();
    StringJoiner run = new StringJoiner(", ");
    run.add(String.join(" or ", sizes) + " nodes");
    run.add(
        "%d clients, %.0f operations per second".formatted(scenario.clients(), scenario.rate()));
    String calm = TimeRange.text(Math.max(1, scenario.calmMillis()));
    run.add(TimeRange.text(scenario.faultMillis()) + " with faults, then " + calm + " without");
    scenario.settings().forEach((key, value) -> run.add(key + "=" + value));
    facts.put("Workload", scenario.workload());
    facts.put(
        "Faults", scenario.faults().isEmpty() ? "none" : String.join(", ", scenario.faults()));
    facts.put("Run", run.toString());
    facts.put("Budget", target.seeds() + " runs per base seed");
  }
}
