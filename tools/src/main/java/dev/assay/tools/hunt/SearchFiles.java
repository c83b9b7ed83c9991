package dev.assay.tools.hunt;

import dev.assay.batch.ResultFiles;
import dev.assay.batch.merge.PartFile;
import dev.assay.checker.verdict.Verdict;
import dev.assay.core.run.OutputException;
import dev.assay.engine.Backend;
import dev.assay.engine.Versions;
import dev.assay.report.suite.Case;
import dev.assay.report.suite.Status;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/** A finished search for seeded bugs; writes {@code hunt.json} and {@code hunt.html}. */
record SearchFiles(
    Path folder,
    Backend backend,
    long seed,
    List<Long> bases,
    Instant began,
    long millis,
    String command,
    List<SearchScore> scores) {
  Verdict verdict() {
    return Verdict.merge(scores.stream().map(SearchScore::verdict).toList());
  }

  long runs() {
    return scores.stream().mapToLong(SearchScore::runs).sum();
  }

  Path page() {
    return folder.resolve("hunt.html");
  }

  void write() {
    Map<String, Object> json = new LinkedHashMap<>();
    json.put("verdict", verdict().word());
    json.put("cluster", backend.name());
    json.put("seed", seed);
    json.put("bases", bases);
    json.put("began", began.toString());
    json.put("millis", millis);
    json.put("cpuMillis", scores.stream().mapToLong(SearchScore::cpuMillis).sum());
    json.put("runs", runs());
    json.put("command", command);
    json.put("versions", Versions.all());
    json.put("entries", scores.stream().map(SearchScore::json).toList());
    ResultFiles.writeJson(folder.resolve("hunt.json"), json);
    OutputException.unlessWritten(folder, () -> HuntPage.write(this));
  }

  /** Writes one case per target; {@code again} gives the command for that target alone. */
  void writePart(PartFile part, Function<String, String> again, int exitCode) {
    List<Case> cases = new ArrayList<>();
    for (SearchScore score : scores) {
      String name = score.target().name();
      Status status = Status.valueOf(score.verdict().name());
      String reason = score.outcome().word() + ", " + score.seeds();
      cases.add(new Case(name, status, reason, again.apply(name), part.link(page())));
    }
    long done = scores.stream().filter(score -> score.outcome() != SearchOutcome.NOT_DONE).count();
    part.write(done, cases, exitCode);
  }
}
