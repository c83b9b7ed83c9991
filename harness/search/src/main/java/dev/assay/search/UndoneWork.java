package dev.assay.search;

import dev.assay.core.run.PastedCommand;
import dev.assay.core.run.RunFiles;
import dev.assay.report.suite.SearchSummary.Undone;
import dev.assay.search.finding.Finding;
import dev.assay.search.trial.Hostings;
import dev.assay.search.trial.Job;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Lists what a command had no time for, each with the command that does it. */
final class UndoneWork {
  private final Hostings hostings;
  private final ExploreFiles files;
  private final List<Undone> all = new ArrayList<>();

  UndoneWork(Hostings hostings, ExploreFiles files) {
    this.hostings = hostings;
    this.files = files;
  }

  void add(Undone work) {
    all.add(work);
  }

  /** A trial that was stopped before its verdict. Replays are listed with their findings. */
  void addTrial(Job job, long seed) {
    if (job.finding() == 0) {
      String name = files.unusedName("stopped", ".schedule");
      String command =
          job.state() == null
              ? files.runOf(name, hostings.schedule(job.trial()), seed)
              : files.resume();
      add(new Undone("finish the trial \"" + job.title() + "\"", command));
    }
  }

  /** A crash state whose missed deadline counts only if it recurs. */
  void addCheck(Job job) {
    add(new Undone("repeat the trial \"" + job.title() + "\" alone", files.resume()));
  }

  void addFindings(List<Finding> leads) {
    for (Finding each : leads) {
      Path run = files.resolve(each.smallest().folder());
      if (each.needsShrinking() && Files.exists(new RunFiles(run).run())) {
        add(new Undone("shrink finding " + each.number(), PastedCommand.of("shrink", "" + run)));
      } else if (each.needsReplay()) {
        add(new Undone("replay finding " + each.number(), files.resume()));
      }
    }
  }

  List<Undone> all() {
    return List.copyOf(all);
  }
}
