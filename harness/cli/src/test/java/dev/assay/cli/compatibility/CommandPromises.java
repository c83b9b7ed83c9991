package dev.assay.cli.compatibility;

import dev.assay.checker.Limits;
import dev.assay.checker.formats.HistoryFormat;
import dev.assay.checker.formats.HistorySinks;
import dev.assay.checker.judge.ModelCheckers;
import dev.assay.checker.judge.WorkloadCheckers;
import dev.assay.checker.txn.Consistency;
import dev.assay.cli.Commands;
import dev.assay.nemesis.FaultKinds;
import dev.assay.server.bug.SeededBug;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.PositionalParamSpec;

/**
 * What can be written on the command line, each possibility as a line of its own, so that an option
 * that may be given several times from now on is an addition.
 */
final class CommandPromises {
  /** More arguments than that are as many as one likes. */
  private static final int MANY = 3;

  private final List<Promise> promises = new ArrayList<>();

  private CommandPromises() {}

  static List<Promise> all() {
    CommandPromises all = new CommandPromises();
    all.add("assay", new CommandLine(new Commands()));
    all.words("--faults", FaultKinds.known());
    all.words("--workload", WorkloadCheckers.names());
    all.words("--model", ModelCheckers.names());
    all.words("--consistency", Consistency.names());
    all.words("--format", Arrays.stream(HistoryFormat.values()).map(HistoryFormat::word).toList());
    all.words("convert --to", HistorySinks.names());
    all.words("--bug", Arrays.stream(SeededBug.values()).map(SeededBug::word).toList());
    WorkloadCheckers.names().forEach(all::addGuarantees);
    return all.promises;
  }

  /** What an option can be given. */
  private void words(String option, List<String> words) {
    words.forEach(word -> promise(option, word));
  }

  /** Waivers, and whoever reads a verdict, know the promises of a workload by their names. */
  private void addGuarantees(String workload) {
    WorkloadCheckers.of(workload).orElseThrow().stream()
        .flatMap(checker -> checker.check(List.of(), Limits.DEFAULT).stream())
        .forEach(guarantee -> promise("guarantees of " + workload, guarantee.name()));
  }

  private void add(String name, CommandLine command) {
    CommandSpec spec = command.getCommandSpec();
    promise(name, "is there");
    spec.options().forEach(option -> add(name, option));
    if (command.getSubcommands().isEmpty()) {
      addArguments(name, spec.positionalParameters());
    }
    command.getSubcommands().forEach((word, below) -> add(name + " " + word, below));
  }

  private void addArguments(String command, List<PositionalParamSpec> arguments) {
    int least = arguments.stream().mapToInt(each -> each.arity().min()).sum();
    int most = arguments.stream().mapToInt(CommandPromises::most).sum();
    IntStream.rangeClosed(least, Math.min(most, MANY))
        .forEach(count -> promise(command, "takes " + count + " arguments"));
  }

  private static int most(PositionalParamSpec argument) {
    boolean endless = argument.index().max() == Integer.MAX_VALUE;
    return endless ? MANY : Math.min(argument.arity().max(), MANY);
  }

  private void add(String command, OptionSpec option) {
    Set<String> demands = option.required() ? Set.of("required") : Set.of();
    for (String name : option.names()) {
      String once = name + value(option);
      promises.add(new Promise(command, once, demands));
      if (option.isMultiValue()) {
        promise(command, once + " " + once);
      }
      if (!option.splitRegex().isEmpty()) {
        promise(command, once + option.splitRegex() + "VALUE");
      }
    }
  }

  /** Another arity changes which of the words that follow belong to the option. */
  private static String value(OptionSpec option) {
    return switch (option.arity().toString()) {
      case "0" -> "";
      case "1" -> " VALUE";
      default -> " VALUE{" + option.arity() + "}";
    };
  }

  private void promise(String command, String text) {
    promises.add(new Promise(command, text, Set.of()));
  }
}
