package dev.assay.cluster.fault;

import dev.assay.cluster.Deadline;
import dev.assay.cluster.fault.FaultyNode.Life;
import dev.assay.core.fault.Evidence;
import dev.assay.core.proc.KernelText;
import dev.assay.core.proc.ProcessState;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.List;

/** Whether a signal to a node's processes reaches its server. */
final class SignalReach {
  /** The bit of SIGTERM (15) in the kernel's signal masks. */
  private static final long TERM = 1 << 14;

  /** A port may outlast its process for a moment, and so may a cached status. */
  private static final Duration LINGER = Duration.ofSeconds(2);

  private SignalReach() {}

  /** The evidence about the nodes' processes; unproven if a node's server is none of them. */
  static Evidence checked(Evidence signalled, Collection<FaultyNode> nodes)
      throws IOException, InterruptedException {
    for (FaultyNode node : nodes) {
      if (signalled.proven()
          && !Deadline.in(LINGER)
              .poll(() -> !node.servedElsewhere() || !NodeHealth.status(node).reachable())) {
        return new Evidence(
            false,
            ("%s still responds, because its command does not run the server itself: start the"
                    + " server in the foreground, without a service manager; %s")
                .formatted(node.name(), signalled.proof()),
            signalled.details());
      }
    }
    return signalled;
  }

  /** Whether there are processes, and the kernel would discard SIGTERM for each of them. */
  static boolean ignoreTerm(Collection<? extends Life> lives) {
    List<ProcessState> all = lives.stream().flatMap(life -> life.processes().stream()).toList();
    return !all.isEmpty() && all.stream().allMatch(SignalReach::ignoresTerm);
  }

  /** A blocked signal is kept even if it is ignored, and a thread may wait for it. */
  private static boolean ignoresTerm(ProcessState process) {
    try {
      List<String> status = KernelText.lines(Path.of("/proc", "" + process.pid(), "status"));
      return hasTerm(status, "SigIgn:") && !hasTerm(status, "SigBlk:");
    } catch (IOException _) {
      return false;
    }
  }

  private static boolean hasTerm(List<String> status, String mask) {
    return status.stream()
        .filter(line -> line.startsWith(mask))
        .map(line -> Long.parseUnsignedLong(line.substring(mask.length()).strip(), 16))
        .anyMatch(bits -> (bits & TERM) != 0);
  }
}
