package dev.assay.tools.ring;

import dev.assay.core.run.OutputException;
import dev.assay.engine.JsonText;
import dev.assay.engine.UsageException;
import dev.assay.output.ExitCode;
import dev.assay.output.Subcommand;
import dev.assay.ring.view.View;
import dev.assay.tools.ring.RingBench.Balance;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Measures how evenly ensembles share paths, and how many move when another one joins. */
@Command(name = "measure")
public final class RingMeasureCommand extends Subcommand.WithJson {
  private static final int MOST_ENSEMBLES = 255;
  private static final int MOST_PATHS = 1_000_000;
  private static final int MOST_SETS = 10_000;
  private static final String LEGEND =
      """
      rings within 10 %: the sampled rings in which each ensemble's share is within 10 % of even
      largest imbalance: the largest deviation of any share from an even share
      most moved: the most paths that a join moved, as a multiple of the ideal number
      strayed: paths that a join moved between two of the original ensembles
      """;

  @Option(names = "--ensembles")
  private int ensembles = 4;

  @Option(names = "--virtual-nodes", split = ",")
  private List<Integer> virtualNodes = List.of(View.VIRTUAL_NODES);

  @Option(names = "--paths")
  private int paths = 100_000;

  @Option(names = "--sets")
  private int sets = 100;

  @Option(names = "--seed")
  private @Nullable Long seed;

  @Option(names = "--plot")
  private @Nullable Path plot;

  @Override
  public Integer call() {
    int _ = UsageException.within("--ensembles", ensembles, 1, MOST_ENSEMBLES);
    int _ = UsageException.within("--paths", paths, 1, MOST_PATHS);
    int _ = UsageException.within("--sets", sets, 1, MOST_SETS);
    long from = givenOrRandom(seed);
    System.err.println("seed " + from);
    IntFunction<Balance> measure =
        points -> RingBench.balance(from, ensembles, points, paths, sets);
    List<Balance> columns =
        UsageException.unlessGiven(() -> virtualNodes.stream().map(measure::apply).toList());
    text().println("virtual nodes  rings within 10 %  largest imbalance  most moved  strayed");
    for (Balance each : columns) {
      String worst = String.format(Locale.ROOT, "%.2f %%", 100 * each.furthestFromEven());
      text().printf("%13d  %8d of %4d", each.virtualNodes(), each.setsWithinTenth(), sets);
      text().printf("  %18s  %10.3f  %7d%n", worst, each.mostMoved(), each.strayed());
      Map<String, Object> fields = JsonText.fields(each);
      fields.remove("trials");
      printJson(fields);
    }
    text().print(LEGEND);
    Path target = plot;
    if (target != null) {
      OutputException.unlessWritten(
          target, () -> Files.writeString(target, BalancePlot.svg(columns)));
      text().println("plot: " + target);
    }
    return ExitCode.VALID;
  }
}
