package dev.assay.cli.check;

import static dev.assay.engine.UsageException.refuse;

import dev.assay.checker.KnownNames;
import dev.assay.checker.formats.HistoryFormat;
import dev.assay.checker.generate.GeneratedModel;
import dev.assay.checker.generate.GeneratedWorkload;
import dev.assay.checker.generate.HistoryGenerator;
import dev.assay.checker.generate.HistoryGenerator.Generated;
import dev.assay.checker.generate.HistoryGenerator.Planted;
import dev.assay.checker.generate.HistorySettings;
import dev.assay.checker.generate.Subject;
import dev.assay.checker.history.Entry;
import dev.assay.cli.output.ExitCode;
import dev.assay.cli.output.Subcommand;
import dev.assay.core.run.OutputException;
import dev.assay.core.run.PastedCommand;
import dev.assay.engine.UsageException;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Makes a history from a seed, with violations if asked to. */
@Command(
    name = "generate",
    description = {
      "Makes a history from a seed, valid or with violations planted in it.",
      "It is that of a model or a workload; without a name, or with --list, says which there are."
    })
public final class GenerateCommand extends Subcommand {
  @Parameters(
      arity = "0..2",
      paramLabel = "[MODEL] OUT",
      hideParamSyntax = true,
      description =
          "One of those that check --model knows, and the new file; .gz at its end compresses it.")
  private List<String> arguments = List.of();

  @Option(
      names = "--workload",
      description = "In place of MODEL: one of those that check --workload knows.")
  private @Nullable String workload;

  @Option(names = "--operations", description = "How many (1000).")
  private int operations = 1_000;

  @Option(names = "--clients", description = "How many at a time (5).")
  private int clients = 5;

  @Option(
      names = "--indeterminate",
      description = "About so many changes stay unknown; half of them took effect (0).")
  private int indeterminate;

  @Option(
      names = "--keys",
      description = "How many objects, nodes with children, or keys (what suits it).")
  private int keys;

  @Option(
      names = "--values",
      description = "Registers are written N values again and again (each value once).")
  private int values;

  @Option(names = "--hints", description = "Completions say in which order they took effect.")
  private boolean hints;

  @Option(names = "--seed", description = "A whole number; repeats a history (random).")
  private @Nullable Long seed;

  @Option(
      names = "--plant",
      split = ",",
      description = "Violations to show, each at a random place.")
  private List<String> plants = List.of();

  @Option(
      names = "--format",
      description = "jsonl, edn, elle-json or binary (by the file's ending).")
  private @Nullable String format;

  @Option(names = "--independent", description = "In EDN and elle-json, values are [key, value].")
  private boolean independent;

  @Option(names = "--force", description = "Replaces OUT.")
  private boolean force;

  @Option(
      names = "--list",
      description = "Lists the models, the workloads, and the violations of each.")
  private boolean list;

  /** Whether some operation belongs to one object of several. */
  private boolean keyed;

  @Override
  public Integer call() {
    Subject of = subject();
    List<String> files = workload != null ? arguments : arguments.stream().skip(1).toList();
    refuse(files.size() > 1, "there is a model, or --workload, not both: " + arguments);
    if (list || of == null) {
      Stream<Subject> all =
          Stream.concat(Stream.of(GeneratedModel.values()), Stream.of(GeneratedWorkload.values()));
      (of == null ? all : Stream.of(of)).forEach(GenerateCommand::print);
      return ExitCode.VALID;
    }
    refuse(files.isEmpty(), "where to? say generate %s OUT".formatted(words(of)));
    NewHistory target = new NewHistory(Path.of(files.getFirst()), format, "--format");
    HistorySettings settings = settings(of);
    target.requireNew(force);
    System.err.println("seed " + settings.seed());
    Consumer<Entry> seen = entry -> keyed |= entry.key() != null;
    NewHistory.Source<Generated> source =
        sink -> HistoryGenerator.generate(of, settings, plants, seen.andThen(sink));
    OutputException.unlessWritten(
        target.file, () -> report(of, target, target.write(independent, source)));
    return ExitCode.VALID;
  }

  /** What is asked for; null if nothing is. */
  private @Nullable Subject subject() {
    String name = workload;
    if (name != null) {
      return GeneratedWorkload.of(name)
          .orElseThrow(() -> UsageException.unknown("workload", name, GeneratedWorkload.names()));
    }
    if (arguments.isEmpty()) {
      return null;
    }
    String model = arguments.getFirst();
    if (GeneratedModel.of(model).isEmpty() && GeneratedWorkload.of(model).isPresent()) {
      throw new UsageException("%s is a workload: say --workload %s".formatted(model, model));
    }
    return GeneratedModel.of(model)
        .orElseThrow(() -> UsageException.unknown("model", model, GeneratedModel.names()));
  }

  /** The arguments that select it. */
  private static String words(Subject of) {
    return (of instanceof GeneratedWorkload ? "--workload " : "") + of.word();
  }

  private static void print(Subject subject) {
    System.out.println(words(subject));
    subject.plants().forEach((name, what) -> System.out.printf("  %-22s %s%n", name, what));
  }

  private HistorySettings settings(Subject of) {
    if (values != 0 && !of.repeats()) {
      throw new UsageException("--values is for register and cas-register, not " + words(of));
    }
    refuse(keys != 0 && !of.keyed(), "--keys is not for %s, which has none".formatted(words(of)));
    Set<String> known = of.plants().keySet();
    for (String plant : plants) {
      if (!known.contains(plant)) {
        String wrong = of.word() + " has no violation " + plant + KnownNames.guess(plant, known);
        throw new UsageException(wrong + "; known are " + String.join(", ", known));
      }
    }
    long from = givenOrRandom(seed);
    return UsageException.unlessGiven(
        () -> new HistorySettings(from, operations, clients, indeterminate, keys, values, hints));
  }

  private void report(Subject of, NewHistory target, Generated made) {
    HistoryFormat form = target.format;
    System.out.printf(
        "%s: %d lines, %s; %d of unknown outcome%n",
        target.file, made.lines(), form.word(), made.indeterminate());
    Set<String> anomalies = new LinkedHashSet<>();
    for (Planted one : made.planted()) {
      System.out.printf(
          "  %s in lines %d to %d%n", one.name(), one.firstIndex() + 1, one.lastIndex() + 1);
      anomalies.add(of.anomaly(one.name()));
    }
    String kind = of instanceof GeneratedWorkload ? "--workload" : "--model";
    boolean pairs =
        independent && keyed && form != HistoryFormat.JSONL && form != HistoryFormat.BINARY;
    var check = new PastedCommand("check", kind, of.word()).flag("--independent", pairs);
    System.out.println("judge it: " + check.words(List.of(target.file.toString())));
    String which = made.planted().size() == 1 ? "" : "one or more of ";
    System.out.printf(
        "must be %s%s%n",
        anomalies.isEmpty() ? "valid" : "invalid (" + which + String.join(", ", anomalies) + ")",
        values == 0 ? "" : ", or unknown: values that repeat are left to the search");
  }
}
