package dev.assay.tools.mutants;

import dev.assay.cluster.Deadline;
import dev.assay.cluster.EnvironmentException;
import dev.assay.cluster.linux.Mounts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/**
 * The processor time of a command and all of its descendants, from a cgroup of its own. Their
 * parents cannot account for it, because no parent reaps the processes of a run on virtual time.
 */
final class ProcessorUse implements AutoCloseable {
  private static final Duration REMOVAL_LIMIT = Duration.ofSeconds(5);

  private final Path group;

  /** Creates the cgroup below that of this process. It needs cgroup v2, but no controller. */
  ProcessorUse() throws EnvironmentException {
    try {
      String mount = field(Mounts.table(), "\\S+ (\\S+) cgroup2 .*");
      String own = field(Files.readAllLines(Path.of("/proc/self/cgroup")), "0::(.*)");
      group = Files.createTempDirectory(Path.of(mount, own), "assay-benchmark-");
    } catch (IOException _) {
      throw new EnvironmentException(
          "cannot create a cgroup (v2), which measures the search's processor time: run this"
              + " command as root, or under systemd-run --user --scope");
    }
  }

  private static String field(List<String> lines, String pattern) throws IOException {
    return lines.stream()
        .filter(line -> line.matches(pattern))
        .map(line -> line.replaceFirst(pattern, "$1"))
        .findFirst()
        .orElseThrow(() -> new IOException("no line matches " + pattern));
  }

  /** Makes the command start in the cgroup. */
  ProcessBuilder including(ProcessBuilder command) {
    String enter = "echo $$ >\"$0/cgroup.procs\" && exec \"$@\"";
    command.command().addAll(0, List.of("sh", "-c", enter, group.toString()));
    return command;
  }

  long millis() throws IOException {
    List<String> lines = Files.readAllLines(group.resolve("cpu.stat"));
    return Long.parseLong(field(lines, "usage_usec (\\d+)")) / 1_000;
  }

  /** A process that outlives the command keeps the cgroup from being removed. */
  @Override
  public void close() throws IOException {
    try {
      var _ = Deadline.in(REMOVAL_LIMIT).poll(() -> group.toFile().delete());
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }
}
