package dev.assay.engine.define;

import dev.assay.checker.verdict.Verdict;
import dev.assay.core.run.RunDescription;
import dev.assay.core.run.RunFiles;
import dev.assay.core.run.RunSpec;
import dev.assay.engine.CrashState;
import dev.assay.engine.ProgramChecksums;
import dev.assay.engine.RunOption;
import dev.assay.engine.RunOption.Trait;
import dev.assay.nemesis.FaultKinds;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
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
    List<String> changes = new ArrayList<>();
    List<String> obstacles = new ArrayList<>();
    RunSpec named = asNamed(asked);
    for (RunOption<?> option : RunOption.all()) {
      if (request.has(option) || !option.has(Trait.DERIVED)) {
        option.uses(named).stream()
            .filter(words -> !option.uses(earlier.spec()).contains(words))
            .map(ReplayComparison::text)
            .forEach((option.has(Trait.SHAPES_FAULTS) ? obstacles : changes)::add);
      }
    }
    changes.addAll(changes(earlier.spec().own(), asked.own()));
    if (CrashState.in(files.folder()).isPresent()) {
      // Its only fault is the crash, whose state no option can alter.
      changes.addAll(obstacles);
      obstacles.clear();
    } else if (obstacles.isEmpty()) {
      unfit(asked, setup).ifPresent(why -> obstacles.add("this system (" + why + ")"));
    }
    return new Replay(files, verdict(), changes, obstacles);
  }

  /**
   * The run with only the settings that the request names, and with its words for other faults. A
   * secret is stored as a mask, and so never counts as changed.
   */
  private RunSpec asNamed(RunSpec asked) {
    Map<String, String> settings = new TreeMap<>(asked.settings());
    settings.keySet().retainAll(request.settings().keySet());
    boolean same = request.faults.isEmpty() || request.faults.equals(earlier.faultWords());
    return asked.withSettings(settings).withFaults(same ? asked.faults() : request.faults);
  }

  private static String text(List<String> words) {
    String text = String.join(" ", words).replaceFirst("^(--rate \\d+)\\.0$", "$1");
    return words.contains("") ? text + "''" : text;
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

  private List<String> changes(RunSpec.Own old, RunSpec.Own now) throws IOException {
    List<String> found = new ArrayList<>();
    if (differs(old.file(), now.file())) {
      found.add("the description");
    }
    if (differs(old.plugin(), now.plugin())) {
      found.add("the plugin");
    }
    // Commands may contain secrets, so only the options are named.
    Map<String, String> before = options(old);
    Map<String, String> after = options(now);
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
