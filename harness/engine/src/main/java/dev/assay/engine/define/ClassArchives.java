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
import dev.assay.engine.RunResult;
import dev.assay.engine.ScriptedRun;
import dev.assay.engine.TestDefinition;
import dev.assay.engine.UsageException;
import dev.assay.virtual.cluster.NodeJvms;
import dev.assay.workloads.BuiltInWorkload;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Makes the class-data archive for the runs that {@linkplain Variety#classArchive ask for one}. A
 * <em>training run</em> on virtual time lists the classes. It depends on the server, but not on a
 * trial's seed, faults or variety, so a replay makes the same archive and needs no stored one.
 *
 * <p>A server's own options can conflict with the listing or with the archive. They may come from
 * scripts, variables and files, so Assay does not parse them. It tries the archive in a second run,
 * and does without it unless the nodes serve and use it.
 */
public final class ClassArchives implements Backend.Archives {
  /** An archive has some 40 MB, and a search needs one. */
  private static final int MAX_ARCHIVES = 8;

  private static final int MAX_NODES = 3;
  private static final long TRY_MILLIS = 100;

  /** The training run is also a search's control run, and a lock has no verdict without a rival. */
  private static final int LEAST_CLIENTS = 2;

  /** A varied setting with such an option makes a JVM that the archive was not tried with. */
  private static final Pattern OWN_ARCHIVE = Pattern.compile("XX.*(AOT|Archive|Shared)|(^|\\s)@");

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
    if (!spec.variety().classArchive()
        || spec.variety().tuning().values().stream().anyMatch(OWN_ARCHIVE.asPredicate())) {
      return NodeJvms.USUAL;
    }
    return once(spec, out -> train(spec, out, _ -> {}).files(), listener);
  }

  /** Does the training run of this server. If its JVMs refuse to list classes, it lists none. */
  public RunResult train(RunSpec spec, Path out, RunListener listener)
      throws IOException, InterruptedException {
    try {
      return run(plain(spec), NodeJvms.LISTING, out, listener);
    } catch (NotStartedException _) {
      return run(plain(spec), NodeJvms.USUAL, out.resolve("unlisted"), listener);
    }
  }

  private RunResult run(RunSpec plain, NodeJvms jvms, Path out, RunListener listener)
      throws IOException, InterruptedException {
    TestDefinition test = definer.define(new ScriptedRun(plain, List.of()));
    return Run.trial(test.with(test.hosting().withArchives((_, _) -> jvms)), out, listener, false)
        .result();
  }

  /** Makes the archive from a run of {@link #train} that the caller has made anyway. */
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
        .withClients(Math.max(LEAST_CLIENTS, nodes), 20, 1_500)
        .withSettings(settings)
        .withVariety(Variety.USUAL.with(Map.of(Variety.WITHOUT, BuiltInWorkload.LEASES)))
        .withFaultPolicy(
            new FaultPolicy(TimeRange.NONE, TimeRange.NONE, spec.faultPolicy().keepsData()))
        .withFaults(List.of());
  }

  /**
   * Returns null if it makes none. The runs then show whatever has kept the nodes from starting.
   */
  private @Nullable Path make(RunSpec plain, Training training, RunListener listener)
      throws IOException, InterruptedException {
    Path folder = Files.createTempDirectory("assay-classes-");
    folder.toFile().deleteOnExit();
    Path runs = Files.createDirectory(folder.resolve("runs"));
    try {
      Path archive = folder.resolve("classes.jsa");
      archive.toFile().deleteOnExit();
      String unwritten = ClassDump.write(training.files(runs), plain, archive);
      String obstacle =
          unwritten.isEmpty() ? conflict(plain, archive, runs.resolve("tried")) : unwritten;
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

  /** Why the nodes cannot start from the archive, or the empty string. */
  private String conflict(RunSpec plain, Path archive, Path out)
      throws IOException, InterruptedException {
    if (plain.own().file().isEmpty() && plain.own().plugin().isEmpty()) {
      // Assay has chosen the options of a built-in system.
      return "";
    }
    try {
      RunSpec brief = plain.withClients(1, 20, TRY_MILLIS);
      RunResult tried = run(brief, new NodeJvms(true, archive), out, _ -> {});
      return ClassDump.isShared(tried.files(), plain) ? "" : "it does not fit their JVMs' options";
    } catch (NotStartedException _) {
      return "their JVMs' options keep them from starting with it";
    }
  }
}
