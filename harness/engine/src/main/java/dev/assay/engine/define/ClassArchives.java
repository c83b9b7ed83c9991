package dev.assay.engine.define;

import dev.assay.core.run.ErrorText;
import dev.assay.core.run.FaultPolicy;
import dev.assay.core.run.RunFiles;
import dev.assay.core.run.RunSpec;
import dev.assay.core.run.TimeRange;
import dev.assay.core.run.Variety;
import dev.assay.engine.Backend;
import dev.assay.engine.NotStartedException;
import dev.assay.engine.Run;
import dev.assay.engine.RunListener;
import dev.assay.engine.ScriptedRun;
import dev.assay.engine.TestDefinition;
import dev.assay.engine.UsageException;
import dev.assay.virtual.cluster.NodeJvms;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Makes the class-data archive for the runs that {@linkplain Variety#classArchive ask for one}. A
 * <em>training run</em> on virtual time lists the classes. It depends on the server, but not on a
 * trial's seed, faults or variety, so a replay makes the same archive and needs no stored one.
 *
 * @param hasRegisters whether all workloads can share the training run of {@code register}
 */
record ClassArchives(BooleanSupplier hasRegisters, Definer definer) implements Backend.Archives {
  /** An archive has some 40 MB, and a search needs one. */
  private static final int MAX_ARCHIVES = 8;

  private static final int MAX_NODES = 3;

  /** By the training run. The trials of a search wait for the one that makes it. */
  private static final Map<RunSpec, NodeJvms> MADE = new HashMap<>();

  private static final ReentrantLock LOCK = new ReentrantLock();

  interface Definer {
    TestDefinition define(ScriptedRun run) throws IOException;
  }

  @Override
  public NodeJvms of(RunSpec spec, RunListener listener) throws IOException, InterruptedException {
    if (!spec.variety().classArchive()) {
      return NodeJvms.USUAL;
    }
    ScriptedRun training = training(spec);
    // The deadlines of the training run and of the dump bound this wait.
    LOCK.lockInterruptibly();
    try {
      NodeJvms known = MADE.get(training.spec());
      if (known == null && MADE.size() < MAX_ARCHIVES) {
        listener.notice("making a class-data archive for the nodes' JVMs");
        known = new NodeJvms(false, make(training, listener));
        MADE.put(training.spec(), known);
      }
      return known == null ? NodeJvms.USUAL : known;
    } finally {
      LOCK.unlock();
    }
  }

  private ScriptedRun training(RunSpec spec) {
    Map<String, String> settings = new TreeMap<>(spec.settings());
    settings.keySet().removeAll(spec.variety().tuning().keySet());
    String workload = hasRegisters.getAsBoolean() ? "register" : spec.workload();
    int nodes = Math.min(MAX_NODES, spec.nodes());
    RunSpec plain =
        spec.withSeed(1)
            .withNodes(nodes)
            .withWorkload(workload)
            .withClients(nodes, 20, 1_500)
            .withSettings(settings)
            .withVariety(Variety.USUAL)
            .withFaultPolicy(
                new FaultPolicy(TimeRange.NONE, TimeRange.NONE, spec.faultPolicy().keepsData()))
            .withFaults(List.of());
    return new ScriptedRun(plain, List.of());
  }

  /**
   * Returns null if it makes none. The runs then show whatever has kept the nodes from starting.
   */
  private @Nullable Path make(ScriptedRun training, RunListener listener)
      throws IOException, InterruptedException {
    Path folder = Files.createTempDirectory("assay-classes-");
    folder.toFile().deleteOnExit();
    Path runs = folder.resolve("runs");
    try {
      TestDefinition test = definer.define(training);
      test = test.with(test.hosting().withArchives((_, _) -> NodeJvms.LISTING));
      RunFiles files = Run.trial(test, runs, _ -> {}, false).result().files();
      Path archive = folder.resolve("classes.jsa");
      archive.toFile().deleteOnExit();
      String obstacle = ClassDump.write(files, training.spec(), archive);
      if (!obstacle.isEmpty()) {
        listener.notice("the nodes start without a class-data archive: " + obstacle);
      }
      return obstacle.isEmpty() ? archive : null;
    } catch (NotStartedException | UsageException failed) {
      listener.notice("the nodes start without a class-data archive: " + ErrorText.message(failed));
      return null;
    } finally {
      RunFiles.delete(runs);
    }
  }
}
