package dev.assay.cluster.reaper;

import dev.assay.cluster.Deadline;
import dev.assay.cluster.clock.NodeClocks;
import dev.assay.cluster.disk.NodeDisk;
import dev.assay.cluster.linux.Ceiling;
import dev.assay.cluster.linux.Cgroup;
import dev.assay.cluster.linux.Mounts;
import dev.assay.cluster.linux.Signal;
import dev.assay.cluster.linux.TemporaryFolders;
import dev.assay.cluster.resource.NodeCgroups;
import dev.assay.core.proc.ProcessState;
import dev.assay.core.proc.ProcessTable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Kills what dead runs left running. */
public final class Reaper {
  /** {@code results/<test>/<run>/run.pid}. */
  private static final int DEPTH = 3;

  private static final Duration LIMIT = Duration.ofSeconds(3);
  private static final Pattern FORM = Pattern.compile("([^ ]*) (\\d{1,18}) (\\d{1,18}) ([^ ]*)");

  /** A server that forks faster than it is killed does so on purpose. */
  private static final int MOST_ROUNDS = 10;

  private Reaper() {}

  private record Line(String name, long pid, long startTicks, String mark) {
    static Optional<Line> parse(String text) {
      Matcher words = FORM.matcher(text);
      if (!words.matches()) {
        return Optional.empty();
      }
      long pid = Long.parseLong(words.group(2));
      return Optional.of(
          new Line(words.group(1), pid, Long.parseLong(words.group(3)), words.group(4)));
    }

    boolean lives() {
      return ProcessTable.lives(pid, startTicks);
    }
  }

  /** Whether the harness process of the run in that folder is still alive. */
  public static boolean lives(Path run) {
    try {
      return lines(run.resolve(RunRecord.FILE)).stream()
          .findFirst()
          .filter(line -> line.name().equals(RunRecord.HARNESS) && line.lives())
          .isPresent();
    } catch (IOException _) {
      return false;
    }
  }

  private static List<Line> lines(Path file) throws IOException {
    return Files.readAllLines(file).stream().flatMap(text -> Line.parse(text).stream()).toList();
  }

  /** Cleans up after all dead runs in a results folder; returns a message for each step. */
  public static List<String> clean(Path results) throws IOException, InterruptedException {
    List<String> done = new ArrayList<>();
    if (Files.isDirectory(results)) {
      for (Path file : records(results.toRealPath(), DEPTH)) {
        cleanRun(file, done);
      }
    }
    Ceiling.removeAbandoned();
    return done;
  }

  /** Skips the folders that other runs delete meanwhile. */
  private static List<Path> records(Path folder, int depth) throws IOException {
    List<Path> records = new ArrayList<>();
    try (Stream<Path> entries = Files.list(folder)) {
      for (Path entry : entries.sorted().toList()) {
        if (entry.endsWith(RunRecord.FILE)) {
          records.add(entry);
        } else if (depth > 1 && Files.isDirectory(entry, LinkOption.NOFOLLOW_LINKS)) {
          records.addAll(records(entry, depth - 1));
        }
      }
    } catch (NoSuchFileException _) {
      return List.of();
    } catch (UncheckedIOException e) {
      throw e.getCause();
    }
    return List.copyOf(records);
  }

  private static void cleanRun(Path file, List<String> done)
      throws IOException, InterruptedException {
    List<Line> lines;
    try {
      lines = lines(file);
    } catch (NoSuchFileException _) {
      return;
    }
    if (lines.isEmpty()) {
      // The harness is still writing its first line, or was killed then: nothing to kill.
      return;
    }
    Line harness = lines.getFirst();
    if (!harness.name().equals(RunRecord.HARNESS) || harness.lives()) {
      return;
    }
    boolean clean = killAll(lines, file, done);
    NodeClocks.removeLeftovers(lines.stream().skip(1).map(Line::pid).toList());
    for (Path mount : Mounts.of(NodeDisk.source(harness.mark()))) {
      boolean gone = Mounts.detach(mount);
      done.add(mount + (gone ? " was unmounted" : " cannot be unmounted"));
      clean &= gone;
      if (gone) {
        NodeDisk.putBack(mount);
      }
    }
    if (removeCgroups(harness.mark(), done) && clean) {
      new TemporaryFolders(TemporaryFolders.ofMachine(), harness.mark()).close();
      Files.deleteIfExists(file);
    }
  }

  /** Removes what a run left on the machine when its sandbox ended abruptly. */
  public static void cleanAfterSandbox(String mark) throws IOException, InterruptedException {
    new TemporaryFolders(TemporaryFolders.ofMachine(), mark).close();
    var _ = removeCgroups(mark, new ArrayList<>());
    Ceiling.removeAll(mark);
  }

  private static boolean removeCgroups(String mark, List<String> done)
      throws IOException, InterruptedException {
    Map<Path, Boolean> groups = Cgroup.removeAll(NodeCgroups.prefix(mark));
    groups.forEach((group, gone) ->
        done.add(
            group + ", a cgroup of a dead run, " + (gone ? "was removed" : "cannot be removed")));
    return !groups.containsValue(false);
  }

  /** Kills the run's processes, and any that they start meanwhile. */
  private static boolean killAll(List<Line> lines, Path file, List<String> done)
      throws IOException, InterruptedException {
    MarkedProcesses left = leftBehind(lines);
    for (int round = 0; round < MOST_ROUNDS; round++) {
      List<ProcessState> living = left.living();
      if (living.isEmpty()) {
        return true;
      }
      boolean gone = true;
      for (ProcessState process : living) {
        gone &= kill(process, name(process, lines), file, done);
      }
      if (!gone) {
        return false;
      }
    }
    return false;
  }

  /**
   * The dead run's processes. All processes are searched for its mark, since the harness may have
   * died before recording one. Those that overwrote their environment are found by the record.
   */
  private static MarkedProcesses leftBehind(List<Line> lines) {
    Line harness = lines.getFirst();
    String mark = RunRecord.MARK_VARIABLE + "=" + harness.mark();
    MarkedProcesses left = new MarkedProcesses(Set.of(mark), harness.startTicks());
    lines.stream()
        .skip(1)
        .filter(line -> line.lives() && (hasNoEnvironment(line.pid()) || isOf(harness, line)))
        .forEach(line -> left.add(line.pid(), line.startTicks()));
    return left;
  }

  /** A reused sandbox has the mark of an earlier run of the same harness. */
  private static boolean isOf(Line harness, Line process) {
    String prefix =
        RunRecord.MARK_VARIABLE + "=" + harness.pid() + "-" + harness.startTicks() + "-";
    return ProcessTable.environment(process.pid()).stream().anyMatch(it -> it.startsWith(prefix));
  }

  private static boolean hasNoEnvironment(long pid) {
    return ProcessTable.environment(pid).stream().noneMatch(entry -> entry.contains("="));
  }

  private static String name(ProcessState process, List<Line> lines) {
    return lines.stream()
        .filter(line -> line.pid() == process.pid() && line.startTicks() == process.startTicks())
        .map(Line::name)
        .findFirst()
        .orElse("not recorded");
  }

  private static boolean kill(ProcessState process, String name, Path file, List<String> done)
      throws IOException, InterruptedException {
    long pid = process.pid();
    var _ = Signal.KILL.to(pid);
    boolean gone = Deadline.in(LIMIT).poll(() -> !ProcessTable.lives(pid, process.startTicks()));
    String what = "leftover process " + pid + " (" + name + ") of a dead run (see " + file + ")";
    done.add(gone ? "killed " + what : "could not kill " + what);
    return gone;
  }
}
