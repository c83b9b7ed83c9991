package dev.assay.output;

import picocli.CommandLine;

/** A module that adds commands. The command line finds it through the service loader. */
public interface CommandProvider {
  /** Called once for each parser, after Assay's own commands have been added to it. */
  void addTo(CommandLine assay);
}
