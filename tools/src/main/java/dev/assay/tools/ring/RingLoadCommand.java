package dev.assay.tools.ring;

import dev.assay.engine.UsageException;
import dev.assay.output.ExitCode;
import dev.assay.output.Subcommand;
import dev.assay.testbed.RingRuns;
import java.util.List;
import java.util.Locale;
import java.util.LongSummaryStatistics;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Simulates how evenly routers spread requests; throughput on a small machine cannot show it. */
@Command(name = "load")
public final class RingLoadCommand extends Subcommand {
  private static final int MOST_SECONDS = 200;

  @Option(names = "--ensembles", split = ",")
  private List<Integer> sizes = List.of(1, 2, 3, 4, 8, 16);

  @Option(names = "--seconds")
  private int seconds = 30;

  @Option(names = "--seed")
  private long seed = 1;

  @Override
  public Integer call() {
    long millis = 1_000L * UsageException.within("--seconds", seconds, 1, MOST_SECONDS);
    sizes.forEach(size -> UsageException.within("--ensembles", size, 1, RingRuns.MOST_ENSEMBLES));
    System.out.println("seed " + seed);
    System.out.println("by ring size: all requests, the busiest ensemble's share, an even share");
    System.out.println("ensembles  requests   busiest      even");
    for (int size : sizes) {
      LongSummaryStatistics all = RingBench.load(size, millis, seed);
      double busiest = 100.0 * all.getMax() / all.getSum();
      System.out.printf(
          Locale.ROOT, "%9d %9d %7.1f %% %7.1f %%%n", size, all.getSum(), busiest, 100.0 / size);
    }
    return ExitCode.VALID;
  }
}
