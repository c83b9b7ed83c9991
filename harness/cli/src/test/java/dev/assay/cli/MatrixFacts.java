package dev.assay.cli;

import dev.assay.checker.verdict.Guarantee;
import dev.assay.cli.MatrixService.Result;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import tools.jackson.databind.JsonNode;

/** What took place in a run or a search, by its own files. A proven fault is its kind. */
final class MatrixFacts {
  private MatrixFacts() {}

  static Set<String> ofRun(Result run) {
    return of(run.json("run.json"), run.json("verdict.json"));
  }

  private static Set<String> of(JsonNode spec, JsonNode verdict) {
    Set<String> facts = new TreeSet<>();
    if (verdict.at("/operations/ok").asLong() > 0) {
      facts.add("workload " + spec.path("workload").asString());
    }
    facts.add("nodes " + spec.path("nodes").asInt());
    spec.path("settings").forEachEntry((key, value) -> facts.add(key + "=" + value.asString()));
    verdict.at("/faults/kinds").forEach(kind -> addFault(kind.asString(), facts));
    for (JsonNode guarantee : verdict.path("guarantees")) {
      if (!guarantee.path("reason").asString().startsWith(Guarantee.NOT_TESTED)) {
        facts.add("checked " + guarantee.path("name").asString());
      }
    }
    return facts;
  }

  static Set<String> ofSearch(Result search) throws IOException {
    List<JsonNode> trials = search.trials();
    Set<String> facts = new TreeSet<>();
    for (JsonNode trial : trials) {
      // A search keeps the folders of its recordings, and deletes most others.
      Path run = search.search().resolve(trial.path("folder").asString());
      facts.addAll(
          of(
              MatrixService.read(run.resolve("run.json")),
              MatrixService.read(run.resolve("verdict.json"))));
      JsonNode activity = trial.at("/seen/activity");
      activity.path("proven").propertyNames().forEach(kind -> addFault(kind, facts));
      activity.path("clusterSizes").forEach(size -> facts.add("nodes " + size.asInt()));
      if (activity.path("acknowledged").asLong() > 0) {
        facts.add("workload " + trial.at("/job/script/workload").asString());
      }
    }
    if (trials.stream().filter(MatrixFacts::passedOnCrashState).count() >= 5) {
      facts.add(MatrixFeature.CRASH_STATES);
    }
    return facts;
  }

  private static boolean passedOnCrashState(JsonNode trial) {
    return trial.at("/job/state").isObject() && trial.path("status").asString().equals("VALID");
  }

  private static void addFault(String kind, Set<String> facts) {
    facts.add(kind.startsWith("action-") ? "action" : kind);
  }
}
