package dev.assay.engine.define;

import dev.assay.cluster.EnvironmentException;
import dev.assay.core.run.RunFiles;
import dev.assay.core.run.RunSpec;
import dev.assay.core.system.Abilities;
import dev.assay.core.system.SystemDefinition;
import dev.assay.engine.NotStartedException;
import dev.assay.engine.Run;
import dev.assay.history.fault.FaultNames;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

/**
 * Finds out which workloads a user's server lacks the requests for, before a suite or a search
 * plans its runs. That takes one brief run, whose verdict does not count.
 */
public final class ServerSurvey {
  private static final long MILLIS = 100;
  private static final Map<RunSpec.Own, Abilities.Lacks> MADE = new ConcurrentHashMap<>();

  private ServerSurvey() {}

  /** From now on, this process leaves those workloads out. {@code notice} gets a line for each. */
  public static void make(RunSpec place, Consumer<String> notice)
      throws IOException, InterruptedException {
    RunSpec.Own own = place.own();
    if ((own.file() + own.compose()).isEmpty() && own.endpoints().isEmpty()) {
      return;
    }
    MADE.remove(own);
    TestSetup setup = TestSetup.of(place);
    if (!setup.system().clients().surveysServers()) {
      return;
    }
    Map<String, String> before = setup.unserved();
    RunSpec brief = place.withWorkload("set").withClients(1, 20, MILLIS).withFaults(List.of());
    Path out = Files.createTempDirectory("assay-survey-");
    try {
      var _ =
          Run.trial(setup.test(brief, List.of(FaultNames.NONE), List.of()), out, _ -> {}, false);
    } catch (NotStartedException | EnvironmentException _) {
      // The runs will report it, with their logs.
    } finally {
      RunFiles.delete(out);
    }
    Map<String, String> lacks = new TreeMap<>(setup.unserved());
    lacks.keySet().removeAll(before.keySet());
    lacks.forEach(
        (workload, why) -> notice.accept("leaving out the workload " + workload + ": " + why));
    MADE.put(own, new Abilities.Lacks(lacks));
  }

  static SystemDefinition applied(SystemDefinition system, RunSpec.Own own) {
    Abilities.Lacks lacks = MADE.get(own);
    return lacks == null ? system : system.with(Abilities.Lacks.class, lacks);
  }
}
