package dev.assay.tools.bench;

import dev.assay.engine.UsageException;
import dev.assay.output.ExitCode;
import dev.assay.output.RunLog;
import dev.assay.output.Subcommand;
import dev.assay.workloads.Workloads;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The benchmarks. */
@Command(
    name = "bench",
    subcommands = {
      BenchCommand.OfChecker.class,
      BenchCommand.OfServer.class,
      BenchCommand.OfRunner.class,
      BenchCommand.OfSimulator.class
    })
public final class BenchCommand extends Subcommand {
  @Override
  public Integer call() {
    throw new UsageException("no benchmark given; add one of: checker, server, runner, simulator");
  }

  /** Prints figures on stdout and progress on stderr. */
  abstract static class Benchmark extends Subcommand.WithJson implements Figure.Listener {
    @Override
    public void figure(Figure figure) {
      printEither(figure, () -> System.out.println(figure.text()));
    }

    @Override
    public void progress(String line) {
      notice(line);
    }
  }

  @Command(name = "checker")
  static final class OfChecker extends Benchmark {
    @Option(names = "--seed")
    private long seed = 1;

    @Option(names = "--scale")
    private int scale = 1;

    @Option(names = "--rounds")
    private int rounds = 5;

    @Option(names = "--histories", paramLabel = "DIR")
    private @Nullable Path histories;

    @Override
    public Integer call() throws IOException, InterruptedException {
      CheckerBench bench = new CheckerBench(seed, scale, rounds, histories, this);
      progress("seed " + seed);
      if (histories == null) {
        progress("skipping recorded histories: to measure Porcupine's, pass --histories DIR");
      }
      text().println("Whole commands: assay check on a file, timed from launch to verdict");
      WholeCheckBench.run(bench);
      text().println("Checkers alone, without launch or parsing: one thread, warmed up");
      bench.run();
      return ExitCode.VALID;
    }
  }

  @Command(name = "server")
  static final class OfServer extends Benchmark {
    @Option(names = "--parts", paramLabel = "PART", split = ",")
    private List<String> parts = List.of();

    @Option(names = "--nodes")
    private int nodes = 3;

    @Option(names = "--sessions")
    private int sessions = 12;

    @Option(names = "--in-flight")
    private int inFlight = 8;

    @Option(names = "--seconds")
    private int seconds = 10;

    @Option(names = "--rounds")
    private int rounds = 3;

    @Option(names = "--znodes")
    private int znodes = 1_000_000;

    @Option(names = "--peer")
    private String peer = "zookeeper";

    @Option(names = "--ensembles")
    private @Nullable Integer ensembles;

    @Option(names = "--out", paramLabel = "DIR")
    private Path out = Path.of("results");

    @Override
    public Integer call() throws IOException, InterruptedException {
      // Its client warns of each refused or lost connection; the benchmark counts them.
      RunLog.errorsOnly("org.apache.zookeeper");
      new ServerBench(nodes, sessions, inFlight, seconds * 1000L, znodes, peer, out)
          .run(parts, rounds, ensembles, this);
      return ExitCode.VALID;
    }
  }

  @Command(name = "runner")
  static final class OfRunner extends Benchmark {
    @Option(names = "--concurrency")
    private int concurrency = 10;

    @Option(names = "--seconds")
    private int seconds = 5;

    @Option(names = "--rounds")
    private int rounds = 3;

    @Option(names = "--seed")
    private long seed = 1;

    @Override
    public Integer call() throws IOException, InterruptedException {
      RunnerBench bench = new RunnerBench(concurrency, seconds * 1000L, rounds, seed);
      progress("seed " + seed);
      Path folder = Path.of(System.getProperty("java.io.tmpdir"));
      return ExitCode.gravest(bench.run(folder, this).stream().map(ExitCode::of).toList());
    }
  }

  @Command(name = "simulator")
  static final class OfSimulator extends Benchmark {
    @Option(names = "--workload")
    private String workload = "register";

    @Option(names = "--runs")
    private int runs = 100;

    @Option(names = "--rounds")
    private int rounds = 5;

    @Option(names = "--warm-up")
    private int warmUp = 8;

    @Override
    public Integer call() throws IOException, InterruptedException {
      SimulatorBench bench =
          UsageException.unlessGiven(
              () -> new SimulatorBench(Workloads.simulated(workload), runs, rounds, warmUp));
      return bench.run(this) ? ExitCode.VALID : ExitCode.INVALID;
    }
  }
}
