package dev.assay.cluster.client;

import dev.assay.cluster.linux.LimitMark;
import dev.assay.core.proc.ProcessState;
import dev.assay.core.proc.ProcessTable;
import dev.assay.core.proc.ProcessTree;
import dev.assay.core.run.HelperMark;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * A client program with all processes that it has started, even those that have detached themselves
 * and so have another parent. They inherit two marks: one in the environment, which a process can
 * clear or overwrite with its title, and one in a limit.
 */
final class ProgramFamily {
  private final Process root;
  private final Optional<HelperMark> mark;
  private final LimitMark limit;
  private final long sinceTicks;

  ProgramFamily(Process root, Optional<HelperMark> mark, LimitMark limit) {
    this.root = root;
    this.mark = mark;
    this.limit = limit;
    this.sinceTicks = ProcessTable.find(root.pid()).map(ProcessState::startTicks).orElse(0L);
  }

  Process root() {
    return root;
  }

  /** Its live processes, beginning with the program itself. */
  List<ProcessHandle> living() {
    Set<ProcessHandle> found = new LinkedHashSet<>(List.of(root.toHandle()));
    found.addAll(ProcessTree.descendants(root.toHandle()));
    for (ProcessState each : ProcessTable.all()) {
      if (each.startTicks() >= sinceTicks && isMarked(each.pid())) {
        ProcessHandle.of(each.pid()).ifPresent(found::add);
      }
    }
    return found.stream().filter(ProgramFamily::lives).toList();
  }

  private boolean isMarked(long pid) {
    return limit.isOn(pid)
        || (mark.isPresent() && mark.equals(HelperMark.in(ProcessTable.environment(pid))));
  }

  /** A handle counts a zombie as alive. */
  static boolean lives(ProcessHandle each) {
    return each.isAlive() && ProcessTable.find(each.pid()).filter(it -> !it.dead()).isPresent();
  }

  /** Kills what the program has left behind, if it has exited. */
  void killOrphans() {
    if (!root.isAlive()) {
      living().forEach(ProcessHandle::destroyForcibly);
    }
  }
}
