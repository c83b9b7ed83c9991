package dev.assay.testbed.search;

import dev.assay.checker.verdict.Verdict;
import dev.assay.core.run.TimeRange;
import dev.assay.lab.RunFindings;
import dev.assay.report.suite.HuntTable;
import dev.assay.report.suite.HuntTable.Kind;
import dev.assay.testbed.SimulatorBackend;
import dev.assay.testbed.bugs.Hunt;
import dev.assay.testbed.bugs.HuntScenario;
import dev.assay.testbed.bugs.HuntTarget;
import dev.assay.testbed.bugs.Twin;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.StringJoiner;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A target's searches, in base seed order. JSON fields may be added, never renamed. */
public record HuntScore(HuntTarget target, List<Chase> chases) {
  /** The share of the base seeds from which a bug must be caught. */
  private static final double LEAST_RATE = 0.95;

  /** The share of base seeds that caught the bug, or flagged the negative control. */
  double rate() {
    var hits = Set.of(HuntResult.CAUGHT, HuntResult.NOT_EQUIVALENT, HuntResult.FLAGGED);
    return chases.stream().collect(Collectors.averagingInt(c -> hits.contains(c.ending()) ? 1 : 0));
  }

  /** The worst result, except that a bug need not be caught from every base seed. */
  public HuntResult ending() {
    List<HuntResult> all = chases.stream().map(Chase::ending).sorted().toList();
    if (all.isEmpty()) {
      return HuntResult.NOT_DONE;
    }
    boolean enough = Collections.frequency(all, HuntResult.CAUGHT) >= all.size() * LEAST_RATE;
    boolean sound = !all.contains(HuntResult.NOT_CLEAN) && !all.contains(HuntResult.BROKEN);
    return enough && sound ? HuntResult.CAUGHT : all.getLast();
  }

  long runs() {
    return chases.stream().mapToLong(chase -> chase.runs().size()).sum();
  }

  long cpuMillis() {
    return chases.stream().mapToLong(Chase::cpuMillis).sum();
  }

  /** The classes of anomaly that were seen, sorted. */
  private List<String> seen() {
    Stream<RunFindings> caught = chases.stream().flatMap(chase -> chase.caught().stream());
    return caught.flatMap(run -> run.classes().stream()).distinct().sorted().toList();
  }

  /** The number of runs from each base seed, and the anomalies seen. */
  public String seeds() {
    List<String> runs = chases.stream().map(chase -> "" + chase.runs().size()).toList();
    return "runs per base seed: "
        + String.join(" ", runs)
        + (seen().isEmpty() ? "" : "  " + seen());
  }

  /** The target's declaration as JSON. */
  public static Map<String, Object> declared(HuntTarget target) {
    Map<String, Object> entry = new LinkedHashMap<>();
    entry.put("name", target.name());
    switch (target) {
      case Hunt hunt -> {
        entry.put("kind", "bug");
        entry.put("change", hunt.bug().change());
        entry.put("origin", hunt.bug().origin());
        entry.put("promise", hunt.bug().promise());
        entry.put("where", hunt.where());
        entry.put("equivalent", hunt.isEquivalent());
        if (hunt.isEquivalent()) {
          entry.put("reason", hunt.equivalent());
        }
        entry.put("declared", List.copyOf(hunt.declared()));
      }
      case Twin twin -> {
        entry.put("kind", "benign");
        entry.put("change", twin.unusual());
        entry.put("origin", twin.origin());
        entry.put("promise", twin.promise());
        entry.put("where", List.of(SimulatorBackend.NAME));
        entry.put("equivalent", false);
        entry.put("declared", List.of());
      }
    }
    HuntScenario scene = target.scene();
    entry.put("workload", scene.workload());
    entry.put("faults", scene.faults());
    entry.put("nodes", scene.nodes().stream().map(Long::valueOf).distinct().toList());
    entry.put("concurrency", (long) scene.clients());
    entry.put("operationsPerSecond", scene.rate());
    entry.put("faultMillis", scene.faultMillis());
    entry.put("calmMillis", scene.calmMillis());
    entry.put("settings", scene.settings());
    entry.put("budget", (long) target.seeds());
    entry.put("quick", target.quick());
    return entry;
  }

  /** The declaration and the result as JSON. */
  public Map<String, Object> json() {
    Map<String, Object> entry = declared(target);
    List<String> seen = seen();
    entry.put("ending", ending().word());
    // A visible bug must be caught as declared; for other targets one invalid run counts.
    boolean visible = target instanceof Hunt hunt && !hunt.isEquivalent();
    entry.put("caught", visible ? ending() == HuntResult.CAUGHT : rate() > 0);
    Stream<String> declared =
        seen.stream().filter(each -> target instanceof Hunt hunt && hunt.declared().contains(each));
    entry.put("anomaly", declared.findFirst().orElse(seen.isEmpty() ? "" : seen.getFirst()));
    entry.put("seen", seen);
    entry.put("rate", rate());
    entry.put("runs", runs());
    entry.put("millis", chases.stream().mapToLong(Chase::millis).sum());
    entry.put("cpuMillis", cpuMillis());
    entry.put("bases", chases.stream().map(Chase::json).toList());
    return entry;
  }

  HuntTable.Row row() {
    Map<String, String> facts = new LinkedHashMap<>();
    return switch (target) {
      case Hunt hunt -> {
        facts.put("Origin", hunt.bug().origin());
        facts.put("Violates", hunt.bug().promise());
        addScene(facts);
        if (!hunt.isEquivalent()) {
          facts.put("Expected anomalies", String.join(", ", hunt.declared()));
        }
        Kind kind = hunt.isEquivalent() ? Kind.EQUIVALENT : Kind.BUG;
        yield row(kind, hunt.bug().change(), hunt.equivalent(), facts);
      }
      case Twin twin -> {
        facts.put("Possible false alarm", twin.origin());
        facts.put("Holds", twin.promise());
        addScene(facts);
        yield row(Kind.TWIN, twin.unusual(), "", facts);
      }
    };
  }

  private HuntTable.Row row(Kind kind, String about, String why, Map<String, String> facts) {
    Verdict verdict = ending().verdict();
    var tries = chases.stream().map(Chase::row).toList();
    return new HuntTable.Row(
        kind, verdict, target.name(), ending().word(), about, why, facts, seen(), rate(), tries);
  }

  private void addScene(Map<String, String> facts) {
    HuntScenario scene = target.scene();
    List<String> sizes = scene.nodes().stream().distinct().map(String::valueOf).toList();
    StringJoiner run = new StringJoiner(", ");
    run.add(String.join(" or ", sizes) + " nodes");
    run.add("%d clients, %.0f operations per second".formatted(scene.clients(), scene.rate()));
    String calm = TimeRange.text(Math.max(1, scene.calmMillis()));
    run.add(TimeRange.text(scene.faultMillis()) + " with faults, then " + calm + " without");
    scene.settings().forEach((key, value) -> run.add(key + "=" + value));
    facts.put("Workload", scene.workload());
    facts.put("Faults", scene.faults().isEmpty() ? "none" : String.join(", ", scene.faults()));
    facts.put("Run", run.toString());
    facts.put("Budget", target.seeds() + " runs per base seed");
  }
}
