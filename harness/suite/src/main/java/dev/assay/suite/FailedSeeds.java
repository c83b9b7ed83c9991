package dev.assay.suite;

import dev.assay.batch.PlannedRun;
import dev.assay.batch.ResultFiles;
import dev.assay.core.fault.PlannedFault;
import dev.assay.core.run.RunDescription;
import dev.assay.core.run.RunSpec;
import dev.assay.core.run.RunSpecJson;
import dev.assay.nemesis.FaultKinds;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Runs that were invalid and have not been valid since; the next suite runs them first. Stored in
 * {@code failed-seeds.json} in the results folder, newest first, at most {@value #MOST}.
 */
public record FailedSeeds(List<PlannedRun> runs) {
  public static final String FILE = "failed-seeds.json";

  static final int MOST = 50;
  private static final JsonMapper MAPPER = JsonMapper.builder().build();
  private static final String FAILED = "failed";

  public FailedSeeds {
    runs = runs.stream().limit(MOST).toList();
  }

  /** Empty without a file. Throws {@link IllegalArgumentException} for a malformed one. */
  public static FailedSeeds read(Path file) throws IOException {
    if (!Files.exists(file)) {
      return new FailedSeeds(List.of());
    }
    List<PlannedRun> runs = new ArrayList<>();
    try {
      for (JsonNode each : MAPPER.readTree(Files.readString(file)).path(FAILED)) {
        RunDescription run = RunSpecJson.parse(each.toString());
        runs.add(
            new PlannedRun(run.spec(), run.faultWords(), run.plan().isEmpty() ? null : run.plan()));
      }
    } catch (JacksonException broken) {
      throw new IllegalArgumentException("not JSON: " + broken.getOriginalMessage(), broken);
    }
    return new FailedSeeds(runs);
  }

  /** Replaces the file atomically; {@code now} is an ISO 8601 instant. */
  public void write(Path file, String now, Map<String, String> versions) {
    List<JsonNode> failed = new ArrayList<>();
    for (PlannedRun run : runs) {
      List<PlannedFault> plan = Objects.requireNonNullElse(run.plan(), List.of());
      RunDescription description =
          new RunDescription(run.spec(), run.faultWords(), now, versions, plan, Map.of());
      failed.add(MAPPER.readTree(RunSpecJson.toText(description)));
    }
    Map<String, Object> json = new LinkedHashMap<>();
    json.put("about", "runs that were invalid; the next suite repeats them first");
    json.put(FAILED, failed);
    ResultFiles.writeJson(file, json);
  }

  /** The failed runs that this suite can repeat, then the planned runs, without duplicates. */
  public List<SuiteCase> first(SuiteRequest request, List<SuiteCase> planned) {
    Map<RunSpec, SuiteCase> cases = new LinkedHashMap<>();
    runs.stream()
        .filter(run -> asked(request, run.spec()))
        .forEach(run -> cases.put(run.spec(), SuiteCase.remembered(run)));
    planned.forEach(each -> cases.merge(each.run().spec(), each, (_, own) -> own.failed()));
    return List.copyOf(cases.values());
  }

  private static boolean asked(SuiteRequest request, RunSpec spec) {
    return request.workloads().contains(spec.workload())
        && request.systems().stream()
            .anyMatch(it -> isLike(request, request.base(it), spec) && possible(it, spec));
  }

  private static boolean isLike(SuiteRequest request, RunSpec base, RunSpec spec) {
    return spec.cluster().equals(base.cluster())
        && spec.bug().equals(base.bug())
        && spec.nodes() == base.nodes()
        && spec.own().equals(base.own())
        && request.sizing().matches(spec.settings(), base.settings());
  }

  /** A fault kind may have been removed since, or be possible only on another machine. */
  private static boolean possible(SuiteRequest.Tested tested, RunSpec spec) {
    try {
      return tested.name().equals(spec.system())
          && tested.serves(spec.workload())
          && FaultKinds.expand(tested.means().naming(spec.faults()), spec.nodes(), tested.means())
              .equals(spec.faults());
    } catch (IllegalArgumentException gone) {
      return false;
    }
  }

  /** The list after these runs: invalid ones are added, valid and waived ones removed. */
  public FailedSeeds after(List<SuiteRun> done) {
    Set<RunSpec> good = new HashSet<>();
    Map<RunSpec, PlannedRun> kept = new LinkedHashMap<>();
    for (SuiteRun run : done) {
      switch (run.status()) {
        case INVALID -> kept.put(run.planned().spec(), run.planned());
        case VALID, WAIVED -> good.add(run.planned().spec());
        case ERROR, UNKNOWN, NOT_RUN, LEFT_OUT -> {}
      }
    }
    runs.stream()
        .filter(run -> !good.contains(run.spec()))
        .forEach(run -> kept.putIfAbsent(run.spec(), run));
    return new FailedSeeds(List.copyOf(kept.values()));
  }
}
