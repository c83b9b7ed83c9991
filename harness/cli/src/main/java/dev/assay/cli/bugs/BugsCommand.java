package dev.assay.cli.bugs;

import dev.assay.engine.UsageException;
import dev.assay.output.ExitCode;
import dev.assay.output.Subcommand;
import dev.assay.testbed.bugs.SearchTarget;
import dev.assay.testbed.bugs.SearchTargets;
import java.io.PrintStream;
import java.util.List;
import picocli.CommandLine.Command;

/** Lists the seeded bugs. The module {@code tools} adds the other subcommands. */
@Command(name = "bugs", subcommands = BugsCommand.BugsListCommand.class)
public final class BugsCommand extends Subcommand {
  @Override
  public Integer call() {
    throw new UsageException("no subcommand given; add one of: list, hunt, published, mutants");
  }

  @Command(name = "list")
  static final class BugsListCommand extends Subcommand.WithJson {
    @Override
    public Integer call() {
      for (SearchTarget target : SearchTargets.targets()) {
        printEither(target.json(), () -> describe(target, System.out));
      }
      System.err.printf(
          "%d seeded bugs (%d have no effect that a client can observe), and %d negative controls"
              + " (unusual but correct behaviour)%n",
          SearchTargets.all().size(),
          SearchTargets.all().stream().filter(SearchTarget::isEquivalent).count(),
          SearchTargets.targets().size() - SearchTargets.all().size());
      return ExitCode.VALID;
    }

    private static void describe(SearchTarget target, PrintStream out) {
      boolean control = target.isControl();
      out.println(target.name() + (control ? " (negative control)" : ""));
      out.println("  " + target.about().change());
      line(out, control ? "still holds" : "violates", target.about().guarantee());
      line(out, control ? "looks wrong" : "modelled on", target.about().origin());
      if (target.isEquivalent()) {
        line(out, "invisible because", target.equivalent());
      } else if (!control) {
        line(out, "detected as", String.join(", ", target.declared()));
      }
      List<String> faults = target.scenario().faults();
      String under = faults.isEmpty() ? "no faults" : String.join(", ", faults);
      line(out, "tested with", "workload " + target.scenario().workload() + " under " + under);
    }

    private static void line(PrintStream out, String name, String text) {
      out.printf("  %-18s %s%n", name + ":", text);
    }
  }
}
