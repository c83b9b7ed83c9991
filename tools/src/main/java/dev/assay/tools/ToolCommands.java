package dev.assay.tools;

import dev.assay.output.CommandProvider;
import dev.assay.tools.bench.BenchCommand;
import dev.assay.tools.hunt.BugsHuntCommand;
import dev.assay.tools.mutants.MutantsCommand;
import dev.assay.tools.published.PublishedCommand;
import dev.assay.tools.ring.RingLoadCommand;
import dev.assay.tools.ring.RingMeasureCommand;
import java.util.Objects;
import java.util.ResourceBundle;
import picocli.CommandLine;

/** Adds the tools to the command line, with the help in this module's {@code help.properties}. */
public final class ToolCommands implements CommandProvider {
  @Override
  public void addTo(CommandLine assay) {
    add(assay, BenchCommand.class);
    add(below(assay, "bugs"), BugsHuntCommand.class, PublishedCommand.class, MutantsCommand.class);
    add(below(assay, "ring"), RingMeasureCommand.class, RingLoadCommand.class);
  }

  private static CommandLine below(CommandLine parent, String name) {
    return Objects.requireNonNull(parent.getSubcommands().get(name), name);
  }

  private static void add(CommandLine parent, Class<?>... commands) {
    ResourceBundle help = ResourceBundle.getBundle("dev.assay.tools.help");
    for (Class<?> command : commands) {
      parent.addSubcommand(new CommandLine(command).setResourceBundle(help));
    }
  }
}
