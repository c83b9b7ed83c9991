package dev.assay.engine;

import dev.assay.cluster.fault.NodeVersions;
import dev.assay.core.fault.ActionKind;
import dev.assay.core.fault.PlannedFault;
import dev.assay.core.run.HistoryWriter;
import dev.assay.core.run.RunDescription;
import dev.assay.core.run.RunFiles;
import dev.assay.core.run.RunSpec;
import dev.assay.core.run.RunSpecJson;
import dev.assay.core.run.SystemLabel;
import dev.assay.nemesis.FaultFit;
import java.io.IOException;
import java.util.List;

/**
 * A test whose folder and {@code run.json} exist. Its history's time 0 is the start of {@code
 * clock}.
 */
public record Recording(
    TestDefinition test,
    RunDescription run,
    RunFiles files,
    Stopwatch clock,
    RunListener listener) {
  /** Records the history in this process. Added faults go into run.json, for replays. */
  public void on(Opener opener) throws IOException, InterruptedException {
    RunSpec spec = UserSystem.claimed(run.spec(), test.system());
    try (HistoryWriter writer = HistoryWriter.create(files.history());
        Stage stage = opener.open()) {
      List<PlannedFault> all =
          stage.drive(spec, run.faultWords(), run.plan(), test.faults().fixed(), writer);
      if (!all.equals(run.plan())) {
        RunSpecJson.write(files.run(), run.withPlan(all));
      }
    }
  }

  /** Opens the cluster of the run. */
  public interface Opener {
    Stage open() throws IOException, InterruptedException;
  }

  public void announce() {
    RunSpec spec = run.spec();
    listener.heading("run " + files.folder() + ", seed " + spec.seed());
    SystemLabel system = SystemLabel.of(spec.system(), run.versions());
    if (!system.version().isEmpty() && !spec.system().equals(RepeatCommand.DEFAULT_SYSTEM)) {
      listener.heading("system: " + system.name() + " " + system.version());
    }
    if (NodeVersions.namedIn(spec.settings())
        && !spec.faults().contains(ActionKind.UPGRADE.word())) {
      listener.notice("--set older.* has no effect, because this run has no upgrade fault");
    }
    listener.logTo(files.log());
    test.faults().notice().lines().forEach(listener::notice);
    FaultFit.shortening(run, test.means().usual()).ifPresent(listener::tooShort);
    FaultFit.notes(run).forEach(listener::notice);
  }
}
