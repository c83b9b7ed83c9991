package dev.assay.cli.bugs;

import dev.assay.cli.output.ExitCode;
import dev.assay.cli.output.Subcommand;
import dev.assay.engine.UsageException;
import dev.assay.testbed.bugs.Hunt;
import dev.assay.testbed.bugs.HuntTarget;
import dev.assay.testbed.bugs.Hunts;
import dev.assay.testbed.bugs.Twin;
import dev.assay.testbed.search.HuntScore;
import java.io.PrintStream;
import java.util.List;
import picocli.CommandLine.Command;

/** The parent of the commands for seeded and published bugs. */
@Command(
    name = "bugs",
    subcommands = {
      BugsCommand.BugsListCommand.class,
      BugsHuntCommand.class,
      BugsWorthCommand.class,
      PublishedCommand.class
    })
public final class BugsCommand extends Subcommand {
  @Override
  public Integer call() {
    throw new UsageException("no subcommand given; add one of: list, hunt, worth, published");
  }

  @Command(name = "list")
  static final class BugsListCommand extends Subcommand.WithJson {
    @Override
    public Integer call() {
      for (HuntTarget target : Hunts.targets()) {
        printEither(HuntScore.declared(target), () -> describe(target, System.out));
      }
      System.err.printf(
          "%d seeded bugs (%d have no effect that a client can observe), and %d negative controls"
              + " (unusual but correct behaviour)%n",
          Hunts.all().size(),
          Hunts.all().stream().filter(Hunt::isEquivalent).count(),
          Hunts.targets().size() - Hunts.all().size());
      return ExitCode.VALID;
    }

    private static void describe(HuntTarget target, PrintStream out) {
      switch (target) {
        case Hunt hunt -> {
          out.printf("%s%n  %s%n", hunt.name(), hunt.bug().change());
          line(out, "violates", hunt.bug().promise());
          line(out, "modelled on", hunt.bug().origin());
          if (hunt.isEquivalent()) {
            line(out, "invisible because", hunt.equivalent());
          } else {
            line(out, "detected as", String.join(", ", hunt.declared()));
          }
        }
        case Twin twin -> {
          out.printf("%s (negative control)%n  %s%n", twin.name(), twin.unusual());
          line(out, "still holds", twin.promise());
          line(out, "looks wrong", twin.origin());
        }
      }
      List<String> faults = target.scene().faults();
      String under = faults.isEmpty() ? "no faults" : String.join(", ", faults);
      line(out, "tested with", "workload " + target.scene().workload() + " under " + under);
    }

    private static void line(PrintStream out, String name, String text) {
      out.printf("  %-18s %s%n", name + ":", text);
    }
  }
}
