package dev.assay.tools.bench;

import dev.assay.cluster.EnvironmentException;
import dev.assay.core.run.RunFiles;
import dev.assay.engine.Stopwatch;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Times {@code assay check} as a user runs it: a new process, started by the launcher, that reads a
 * generated file and prints the verdict. CPU time is user plus system time of all its threads.
 */
public final class WholeCheckBench {
  private static final List<Case> CASES =
      List.of(
          new Case("register", 1_000, 1, "jsonl"),
          new Case("register", 1_000_000, 1_000, "jsonl"),
          new Case("register", 1_000_000, 1, "edn"),
          new Case("list-append", 1_000_000, 1, "edn"));

  /** Linux reports CPU time in hundredths of a second. */
  private static final double TICK_MILLIS = 10;

  /** The position of {@code cutime} after the command name in {@code /proc/self/stat}. */
  private static final int CHILDREN_USER = 13;

  /** A history to generate; with 1 key, the generator's default applies. */
  private record Case(String model, int operations, int keys, String format) {}

  private WholeCheckBench() {}

  /** Reports each case as soon as it is measured. */
  public static void run(CheckerBench settings) throws IOException, InterruptedException {
    Path folder = Files.createTempDirectory("assay-bench-");
    try {
      for (Case each : CASES) {
        Path file = folder.resolve("history." + each.format());
        measure(each, settings, file).figures("check.").forEach(settings.listener()::figure);
      }
    } finally {
      RunFiles.delete(folder);
    }
  }

  private static Rounds measure(Case what, CheckerBench settings, Path file)
      throws IOException, InterruptedException {
    int operations = Math.max(100, what.operations() / settings.scale());
    String keys = what.keys() > 1 ? " --keys " + what.keys() : "";
    String options = " --force --seed " + settings.seed() + " --operations " + operations;
    assay("generate " + what.model() + options + keys, file);
    String name = "%s-%d-%s".formatted(what.model(), operations, what.format());
    Rounds.Round round =
        _ -> {
          double before = childrenCpuMillis();
          Stopwatch watch = new Stopwatch();
          assay("check --model " + what.model(), file);
          return List.of(
              new Reading(name, "ms", watch.nanos() / 1e6),
              new Reading(name + ".cpu", "ms", childrenCpuMillis() - before));
        };
    return Rounds.measure(0, settings.rounds(), round);
  }

  /** Runs a command on a file. Any exit code but 0, so any verdict but valid, is an error. */
  private static void assay(String arguments, Path file) throws IOException, InterruptedException {
    List<String> words = new ArrayList<>(List.of(launcher().toString()));
    words.addAll(List.of(arguments.split(" ", -1)));
    words.add(file.toString());
    Path log = file.resolveSibling("output");
    Process process =
        new ProcessBuilder(words).redirectErrorStream(true).redirectOutput(log.toFile()).start();
    try {
      int code = process.waitFor();
      if (code != 0) {
        throw new EnvironmentException(
            "assay %s exited with %d (if memory or disk ran out, raise --scale); its output: %s"
                .formatted(arguments, code, Files.readString(log).strip().replace('\n', ' ')));
      }
    } finally {
      process.destroy();
    }
  }

  private static Path launcher() throws EnvironmentException {
    Path home = Path.of(System.getProperty("assay.home", "")).toAbsolutePath();
    return Stream.of(home.resolve("assay"), home.resolve("bin/assay"))
        .filter(Files::isRegularFile)
        .findFirst()
        .orElseThrow(
            () -> new EnvironmentException("cannot find the assay script to time in " + home));
  }

  /** The CPU time of all child processes that have ended. */
  private static double childrenCpuMillis() throws IOException {
    String stat = Files.readString(Path.of("/proc/self/stat"));
    String[] fields = stat.substring(stat.lastIndexOf(')') + 2).split(" ", -1);
    long ticks = Long.parseLong(fields[CHILDREN_USER]) + Long.parseLong(fields[CHILDREN_USER + 1]);
    return ticks * TICK_MILLIS;
  }
}
