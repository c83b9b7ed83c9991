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
 */
public final class ClassArchives implements Backend.Archives {
  /** An archive has some 40 MB, and a search needs one. */
  private static final int MAX_ARCHIVES = 8;

  private static final int MAX_NODES = 3;

  /** By the training run. The trials of a search wait for the one that makes it. */
  private static final Map<RunSpec, NodeJvms> MADE = new HashMap<>();

  private static final ReentrantLock LOCK = new ReentrantLock();

  /** Whether all workloads can share the training run of {@code register}. */
  private final BooleanSupplier hasRegisters;

  private final Definer definer;

  interface Definer {
    TestDefinition define(ScriptedRun run) throws IOException;
  }

  /** Gives the files of a training run, and may make that run below this folder. */
  private interface Training {
    RunFiles files(Path out) throws IOException, InterruptedException;
  }

  ClassArchives(BooleanSupplier hasRegisters, Definer definer) {
    this.hasRegisters = hasRegisters;
    this.definer = definer;
  }

  @Override
  public NodeJvms of(RunSpec spec, RunListener listener) throws IOException, InterruptedException {
    if (!spec.variety().classArchive()) {
      return NodeJvms.USUAL;
    }
    return once(
        spec, out -> Run.trial(training(spec), out, _ -> {}, false).result().files(), listener);
  }

  /** The training run for the runs of this server. */
  public TestDefinition training(RunSpec spec) throws IOException {
    TestDefinition test = definer.define(new ScriptedRun(plain(spec), List.of()));
    return test.with(test.hosting().withArchives((_, _) -> NodeJvms.LISTING));
  }

  /** Makes the archive from a {@link #training} run that the caller has made anyway. */
  public void makeFrom(RunSpec spec, RunFiles trained, RunListener listener)
      throws IOException, InterruptedException {
    var _ = once(spec, _ -> trained, listener);
  }

  private NodeJvms once(RunSpec spec, Training training, RunListener listener)
      throws IOException, InterruptedException {
    RunSpec plain = plain(spec);
    // The deadlines of the training run and of the dump bound this wait.
    LOCK.lockInterruptibly();
    try {
      NodeJvms known = MADE.get(plain);
      if (known == null && MADE.size() < MAX_ARCHIVES) {
        listener.notice("making a class-data archive for the nodes' JVMs");
        known = new NodeJvms(false, make(plain, training, listener));
        MADE.put(plain, known);
      }
      return known == null ? NodeJvms.USUAL : known;
    } finally {
      LOCK.unlock();
    }
  }

  private RunSpec plain(RunSpec spec) {
    Map<String, String> settings = new TreeMap<>(spec.settings());
    settings.keySet().removeAll(spec.variety().tuning().keySet());
    String workload = hasRegisters.getAsBoolean() ? "register" : spec.workload();
    int nodes = Math.min(MAX_NODES, spec.nodes());
    return spec.withSeed(1)
        .withNodes(nodes)
        .withWorkload(workload)
        .withClients(nodes, 20, 1_500)
        .withSettings(settings)
        .withVariety(Variety.USUAL)
        .withFaultPolicy(
            new FaultPolicy(TimeRange.NONE, TimeRange.NONE, spec.faultPolicy().keepsData()))
        .withFaults(List.of());
  }

  /**
   * Returns null if it makes none. The runs then show whatever has kept the nodes from starting.
   */
  private static @Nullable Path make(RunSpec plain, Training training, RunListener listener)
      throws IOException, InterruptedException {
    Path folder = Files.createTempDirectory("assay-classes-");
    folder.toFile().deleteOnExit();
    Path runs = Files.createDirectory(folder.resolve("runs"));
    try {
      Path archive = folder.resolve("classes.jsa");
      archive.toFile().deleteOnExit();
      String obstacle = ClassDump.write(training.files(runs), plain, archive);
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
