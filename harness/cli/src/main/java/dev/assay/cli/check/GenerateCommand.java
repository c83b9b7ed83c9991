package dev.assay.cli.check;

import static dev.assay.engine.UsageException.refuse;

import dev.assay.checker.KnownNames;
import dev.assay.checker.history.Entry;
import dev.assay.core.run.OutputException;
import dev.assay.core.run.PastedCommand;
import dev.assay.engine.UsageException;
import dev.assay.generate.GeneratedModel;
import dev.assay.generate.GeneratedWorkload;
import dev.assay.generate.HistoryGenerator;
import dev.assay.generate.HistoryGenerator.Generated;
import dev.assay.generate.HistoryGenerator.Planted;
import dev.assay.generate.HistorySettings;
import dev.assay.generate.Subject;
import dev.assay.history.formats.HistoryFormat;
import dev.assay.output.ExitCode;
import dev.assay.output.Subcommand;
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

/** Generates a history from a seed, optionally with violations. */
@Command(name = "generate")
public final class GenerateCommand extends Subcommand {
  @Parameters(
      arity = "0..2",
      paramLabel = "[MODEL] OUT",
      hideParamSyntax = true,
      descriptionKey = "arguments")
  private List<String> arguments = List.of();

  @Option(names = "--workload")
  private @Nullable String workload;

  @Option(names = "--operations")
  private int operations = 1_000;

  @Option(names = "--clients")
  private int clients = 5;

  @Option(names = "--indeterminate")
  private int indeterminate;

  @Option(names = "--keys")
  private int keys;

  @Option(names = "--values")
  private int values;

  @Option(names = "--hints")
  private boolean hints;

  @Option(names = "--seed")
  private @Nullable Long seed;

  @Option(names = "--plant", split = ",")
  private List<String> plants = List.of();

  @Option(names = "--format")
  private @Nullable String format;

  @Option(names = "--independent")
  private boolean independent;

  @Option(names = "--force")
  private boolean force;

  @Option(names = "--list")
  private boolean list;

  /** Whether any operation has a key. */
  private boolean keyed;

  @Override
  public Integer call() {
    Subject of = subject();
    List<String> files = workload != null ? arguments : arguments.stream().skip(1).toList();
    refuse(files.size() > 1, "with --workload, give one output file and no model; got " + files);
    if (list || of == null) {
      Stream<Subject> all =
          Stream.concat(Stream.of(GeneratedModel.values()), Stream.of(GeneratedWorkload.values()));
      (of == null ? all : Stream.of(of)).forEach(GenerateCommand::print);
      return ExitCode.VALID;
    }
    refuse(files.isEmpty(), "no output file given; use generate %s FILE".formatted(words(of)));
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

  /** The model or workload to generate; null if none is given. */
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
      throw new UsageException("%s is a workload: use --workload %s".formatted(model, model));
    }
    return GeneratedModel.of(model)
        .orElseThrow(() -> UsageException.unknown("model", model, GeneratedModel.names()));
  }

  /** The arguments that select a model or workload. */
  private static String words(Subject of) {
    return (of instanceof GeneratedWorkload ? "--workload " : "") + of.word();
  }

  private static void print(Subject subject) {
    System.out.println(words(subject));
    subject.plants().forEach((name, what) -> System.out.printf("  %-22s %s%n", name, what));
  }

  private HistorySettings settings(Subject of) {
    if (values != 0 && !of.repeats()) {
      throw new UsageException(
          "--values works only with the models register and cas-register, not with " + words(of));
    }
    refuse(keys != 0 && !of.keyed(), "%s has no keys: omit --keys".formatted(words(of)));
    Set<String> known = of.plants().keySet();
    for (String plant : plants) {
      if (!known.contains(plant)) {
        String wrong =
            of.word() + " has no violation named " + plant + KnownNames.guess(plant, known);
        throw new UsageException(wrong + "; expected one of: " + String.join(", ", known));
      }
    }
    long from = givenOrRandom(seed);
    return UsageException.unlessGiven(
        () -> new HistorySettings(from, operations, clients, indeterminate, keys, values, hints));
  }

  private void report(Subject of, NewHistory target, Generated made) {
    HistoryFormat form = target.format;
    System.out.printf(
        "wrote %s: %d lines in %s format; %d operations have an unknown outcome%n",
        target.file, made.lines(), form.word(), made.indeterminate());
    Set<String> anomalies = new LinkedHashSet<>();
    for (Planted one : made.planted()) {
      System.out.printf(
          "  planted a violation (%s) in lines %d to %d%n",
          one.name(), one.firstIndex() + 1, one.lastIndex() + 1);
      anomalies.add(of.anomaly(one.name()));
    }
    String kind = of instanceof GeneratedWorkload ? "--workload" : "--model";
    boolean pairs =
        independent && keyed && form != HistoryFormat.JSONL && form != HistoryFormat.BINARY;
    var check = new PastedCommand("check", kind, of.word()).flag("--independent", pairs);
    System.out.println("check it: " + check.words(List.of(target.file.toString())));
    String which = made.planted().size() == 1 ? "" : "one or more of ";
    System.out.printf(
        "expected verdict: %s%s%n",
        anomalies.isEmpty() ? "valid" : "invalid (" + which + String.join(", ", anomalies) + ")",
        values == 0 ? "" : ", or unknown if the check times out (repeated values slow it down)");
  }
}
