package dev.assay.engine.define;

import dev.assay.checker.verdict.Verdict;
import dev.assay.core.run.FaultPolicy;
import dev.assay.core.run.RunDescription;
import dev.assay.core.run.RunFiles;
import dev.assay.core.run.RunSpec;
import dev.assay.engine.CrashState;
import dev.assay.engine.ProgramChecksums;
import dev.assay.nemesis.FaultKinds;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/** Compares a request with the run that it replays, and decides whether it keeps the faults. */
record ReplayComparison(RunRequest request, RunDescription earlier, RunFiles files) {
  static ReplayComparison of(RunRequest request, Path from) throws IOException {
    RunDescription run = RecordedRun.forReplay(from, request.own.plugin());
    Path folder = Files.isDirectory(from) ? from : from.toAbsolutePath().resolveSibling("");
    return new ReplayComparison(request, run, new RunFiles(folder.toRealPath()));
  }

  /** {@code asked} is the earlier run with the request's servers, workload and load. */
  Replay with(RunSpec asked, TestSetup setup) throws IOException {
    List<String> changes = changes(asked);
    List<String> obstacles = otherPlan(asked);
    if (CrashState.in(files.folder()).isPresent()) {
      // Its only fault is the crash, whose state no option can alter.
      changes.addAll(obstacles);
      obstacles.clear();
    } else if (obstacles.isEmpty()) {
      unfit(asked, setup).ifPresent(why -> obstacles.add("this system (" + why + ")"));
    }
    return new Replay(files, verdict(), changes, obstacles);
  }

  /** The options from which the faults are drawn, as far as they differ. */
  private List<String> otherPlan(RunSpec now) {
    RunSpec old = earlier.spec();
    FaultPolicy times = request.faultTimes.over(old.faultPolicy());
    List<String> faults = request.faults;
    List<String> found = new ArrayList<>();
    if (request.system != null) {
      note(found, "--system", old.system(), now.system());
    }
    note(found, "--cluster", old.cluster(), now.cluster());
    note(found, "--nodes", old.nodes(), now.nodes());
    note(found, "--workload", old.workload(), now.workload());
    note(found, "--seed", old.seed(), now.seed());
    if (!faults.isEmpty() && !faults.equals(earlier.faultWords()) && !faults.equals(old.faults())) {
      found.add("other --faults");
    }
    if (old.timeLimitMillis() != now.timeLimitMillis()) {
      found.add("another --time-limit");
    }
    if (!times.duration().equals(old.faultPolicy().duration())) {
      found.add("another --fault-duration");
    }
    if (!times.interval().equals(old.faultPolicy().interval())) {
      found.add("another --fault-interval");
    }
    if (times.steady() != old.faultPolicy().steady()) {
      found.add("--steady-partitions");
    }
    return found;
  }

  /** Why the changed system cannot take the recorded faults. */
  private Optional<String> unfit(RunSpec now, TestSetup setup) {
    FaultKinds.Means means = setup.means(now);
    try {
      var _ = FaultKinds.expand(means.naming(now.faults()), now.nodes(), means);
    } catch (IllegalArgumentException lacking) {
      return Optional.of(String.valueOf(lacking.getMessage()));
    }
    if (now.faultPolicy().keepsData() && !means.usual().keepsData()) {
      return Optional.of("it keeps no data");
    }
    return setup.hosting().againstStretches(now).filter(_ -> !now.faultPolicy().swarm().isEmpty());
  }

  private List<String> changes(RunSpec now) throws IOException {
    RunSpec old = earlier.spec();
    List<String> found = new ArrayList<>();
    for (String key : new TreeSet<>(request.settings.keySet())) {
      // A secret is stored as a mask, and so never counts as changed.
      String value = now.settings().get(key);
      if (value != null && !value.equals(old.settings().get(key))) {
        found.add("--set " + key + "=" + value);
      }
    }
    note(found, "--bug", old.bug(), now.bug());
    note(found, "--rate", old.rate(), now.rate());
    note(found, "--concurrency", old.concurrency(), now.concurrency());
    if (request.startDate != null) {
      note(found, "--start-date", old.startDate(), now.startDate());
    }
    if (differs(old.own().file(), now.own().file())) {
      found.add("the description");
    }
    if (differs(old.own().plugin(), now.own().plugin())) {
      found.add("the plugin");
    }
    // Commands may contain secrets, so only the options are named.
    Map<String, String> before = options(old.own());
    Map<String, String> after = options(now.own());
    after.entrySet().removeAll(before.entrySet());
    found.addAll(after.keySet());
    return found;
  }

  private static Map<String, String> options(RunSpec.Own own) {
    List<String> words = own.withFile("").withPlugin("").options();
    Map<String, String> options = new TreeMap<>();
    for (int at = 0; at < words.size(); at += 2) {
      options.merge(words.get(at), words.get(at + 1), (one, other) -> one + " " + other);
    }
    return options;
  }

  /** By content if the run has the file's checksum, and otherwise by path. */
  private boolean differs(String old, String now) throws IOException {
    if (old.isEmpty() || now.isEmpty()) {
      return !old.equals(now);
    }
    Optional<ProgramChecksums> sums = ProgramChecksums.read(files.checksums());
    if (sums.isPresent() && sums.get().has(Path.of(old))) {
      return !sums.get().matches(Path.of(old), Path.of(now));
    }
    return !Path.of(old).toAbsolutePath().normalize().equals(Path.of(now));
  }

  private static void note(List<String> found, String option, Object old, Object now) {
    if (!old.equals(now)) {
      String value = now instanceof Double ? now.toString().replaceFirst("\\.0$", "") : "" + now;
      found.add(option + " " + (value.isEmpty() ? "''" : value));
    }
  }

  private Verdict verdict() {
    try {
      String word = JsonMapper.shared().readTree(files.verdict()).path("verdict").asString("");
      return Stream.of(Verdict.values())
          .filter(each -> each.word().equals(word))
          .findFirst()
          .orElse(Verdict.UNKNOWN);
    } catch (JacksonException _) {
      return Verdict.UNKNOWN;
    }
  }
}
