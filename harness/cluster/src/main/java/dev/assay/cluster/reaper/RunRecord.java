package dev.assay.cluster.reaper;

import dev.assay.core.proc.ProcessState;
import dev.assay.core.proc.ProcessTable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A run's {@code run.pid} file: a line for the harness, then one for each process that it started.
 * A line is {@code <name> <pid> <start in clock ticks since boot> <mark>}. The file exists while
 * the run is alive, and stays if the run is killed.
 */
public final class RunRecord implements AutoCloseable {
  /** The environment variable that marks a run's processes. */
  public static final String MARK_VARIABLE = "ASSAY_RUN";

  static final String FILE = "run.pid";
  static final String HARNESS = "harness";
  private static final Logger LOG = LoggerFactory.getLogger(RunRecord.class);

  private final @Nullable Path file;
  private final String mark;
  private final List<Long> children = new ArrayList<>();

  private RunRecord(@Nullable Path file, String mark) {
    this.file = file;
    this.mark = mark;
  }

  /** Records that this process is executing a run. */
  public static RunRecord open(Path runFolder) throws IOException {
    Path file = runFolder.toAbsolutePath().normalize().resolve(FILE);
    String mark = markOf(runFolder);
    long pid = ProcessHandle.current().pid();
    Files.writeString(file, line(HARNESS, pid, ProcessTable.ownStartTicks(), mark));
    return new RunRecord(file, mark);
  }

  /** The mark of the run that this process executes in a folder. */
  public static String markOf(Path runFolder) {
    int folder = runFolder.toAbsolutePath().normalize().hashCode();
    return "%d-%d-%08x"
        .formatted(ProcessHandle.current().pid(), ProcessTable.ownStartTicks(), folder);
  }

  /** A record without a file, for another PID namespace, whose pids mean nothing outside. */
  public static RunRecord keptOutside(String mark) {
    return new RunRecord(null, mark);
  }

  /** The value of {@link #MARK_VARIABLE} in the environment of the run's processes. */
  public String mark() {
    return mark;
  }

  /** Records that the run has started a process. */
  public synchronized void child(String name, ProcessState process) throws IOException {
    children.add(process.pid());
    if (file != null) {
      Files.writeString(
          file, line(name, process.pid(), process.startTicks(), mark), StandardOpenOption.APPEND);
    }
  }

  public synchronized List<Long> children() {
    return List.copyOf(children);
  }

  private static String line(String name, long pid, long start, String mark) {
    return name + " " + pid + " " + start + " " + mark + "\n";
  }

  /** Removes the record, once the run has stopped all its processes. */
  @Override
  public void close() {
    try {
      if (file != null) {
        Files.deleteIfExists(file);
      }
    } catch (IOException e) {
      LOG.warn("cannot remove {}: {}", file, e.toString());
    }
  }
}
