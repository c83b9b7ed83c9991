package dev.assay.cli.check;

import dev.assay.checker.Checker;
import dev.assay.checker.history.Entry;
import dev.assay.checker.history.EntryJson;
import dev.assay.checker.history.Events;
import dev.assay.checker.history.History;
import dev.assay.checker.history.HistoryException;
import dev.assay.checker.judge.Judge;
import dev.assay.checker.judge.Judgement;
import dev.assay.checker.judge.Remarks;
import dev.assay.checker.judge.ReportOrder;
import dev.assay.checker.linearizability.LinearizabilityChecker;
import dev.assay.checker.verdict.FailureDot;
import dev.assay.checker.verdict.FailureGraph;
import dev.assay.checker.verdict.Guarantee;
import dev.assay.checker.verdict.Verdict;
import dev.assay.core.run.OutputException;
import dev.assay.core.run.PastedCommand;
import dev.assay.engine.Interruption;
import dev.assay.engine.JsonText;
import dev.assay.engine.NoInputException;
import dev.assay.engine.Stopwatch;
import dev.assay.engine.UsageException;
import dev.assay.engine.Versions;
import dev.assay.history.formats.HistoryFiles;
import dev.assay.history.formats.HistoryFormat;
import dev.assay.history.formats.Meaning;
import dev.assay.history.formats.RecordedHistory;
import dev.assay.output.ExitCode;
import dev.assay.output.Screen;
import dev.assay.output.StatusLine;
import dev.assay.output.Subcommand;
import dev.assay.output.VerdictText;
import dev.assay.report.ReportWriter;
import dev.assay.report.history.RecordedInput;
import dev.assay.report.history.ReportInput;
import dev.assay.report.text.TerminalText;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Checks recorded histories. */
@Command(name = "check")
public final class CheckCommand extends Subcommand.WithJson {
  /** How checkers name an entry. Indexes begin with 0, and lines with 1. */
  @Parameters(arity = "1..*", paramLabel = "FILE", descriptionKey = "files")
  private List<Path> files = List.of();

  @Mixin private CheckOptions options = new CheckOptions();

  @Option(names = "--format")
  private String format = "auto";

  @Option(names = "--dot")
  private @Nullable Path dot;

  @Option(names = "--witness")
  private @Nullable Path witness;

  @Option(names = "--report")
  private @Nullable Path report;

  @Spec private @Nullable CommandSpec spec;

  @Option(names = "--follow")
  private boolean follow;

  @Option(names = "--idle")
  private Duration idle = Duration.ofSeconds(30);

  /** The JSON for one file. In these records, components may be added but never renamed. */
  record Checked(
      Path file,
      String verdict,
      long operations,
      long indeterminate,
      long millis,
      String reason,
      List<Map<String, Object>> counterexample,
      List<Part> guarantees,
      List<String> notices,
      Optional<String> assumed,
      List<String> hints,
      Optional<Keys> keys) {}

  /** The keys of an invalid history, unless exactly one is invalid and all others are valid. */
  record Keys(long invalid, long unchecked) {
    static Optional<Keys> of(Judgement judgement) {
      for (Guarantee each : judgement.guarantees()) {
        if (each.details().get(LinearizabilityChecker.KEYS_INVALID) instanceof Long invalid
            && each.details().get(LinearizabilityChecker.KEYS_UNCHECKED)
                instanceof Long unchecked) {
          return Optional.of(new Keys(invalid, unchecked));
        }
      }
      return Optional.empty();
    }

    String text(boolean allKeys) {
      return "keys: %d invalid, %d %s"
          .formatted(
              invalid, unchecked, allKeys ? "undecided" : "unchecked (--all-keys checks them)");
    }
  }

  record Part(String name, String verdict, String reason) {}

  record Unreadable(Path file, String error) {}

  /**
   * The order of operations that proves a history valid, so that it can be replayed.
   *
   * @param key empty for a history without keys
   * @param order the ids ({@code op}, or else the invocation's index) of the effective operations
   */
  record Witness(String guarantee, Object key, Object order) {}

  /**
   * Parses the common arguments without picocli: Java cannot cache its classes, and loading them
   * takes longer than a small check. Returns null for all other arguments, including invalid ones.
   *
   * @param arguments beginning with {@code check}
   */
  public static @Nullable CheckCommand ofPlain(String... arguments) {
    CheckCommand command = new CheckCommand();
    command.files = new ArrayList<>();
    Set<String> seen = new HashSet<>();
    for (int at = 1; at < arguments.length; at++) {
      String word = arguments[at];
      boolean hasValue = at + 1 < arguments.length && isPlain(arguments[at + 1]);
      if (isPlain(word)) {
        command.files.add(Path.of(word));
      } else if (!seen.add(word)) {
        return null;
      } else if (word.equals("--json")) {
        command.json = true;
      } else if (word.equals("--independent")) {
        command.options.independent = true;
      } else if (word.equals("--no-counterexample")) {
        command.options.noCounterexample = true;
      } else if (!hasValue || !command.options.set(word, arguments[++at])) {
        return null;
      }
    }
    return command.files.isEmpty() ? null : command;
  }

  /** Not an option, a file of arguments, a variable of picocli's, or a name that Java refuses. */
  private static boolean isPlain(String word) {
    return !word.isEmpty()
        && "-@".indexOf(word.charAt(0)) < 0
        && word.chars().allMatch(unit -> unit >= ' ' && unit <= '~' && unit != '$');
  }

  @Override
  public Integer call() {
    HistoryFormat form = format(format);
    options.followed = follow;
    validate(form);
    if (files.size() > 1 && (report != null || witness != null)) {
      String option = report != null ? "--report" : "--witness";
      throw new UsageException(option + " needs a single history, but you gave " + files.size());
    }
    return follow ? follow(form) : checkAll((file, used) -> check(file, used, form));
  }

  /** Applies a check to each history, and returns the exit code. */
  private int checkAll(BiFunction<Path, CheckOptions, Judgement> check) {
    List<Integer> codes = new ArrayList<>();
    FailureGraph failure = FailureGraph.NONE;
    for (Path file : files) {
      try {
        CheckOptions used = optionsFor(file);
        Judgement judgement = check.apply(used.history(file), used);
        codes.add(ExitCode.of(judgement.verdict()));
        failure = failure.isEmpty() ? judgement.graph() : failure;
      } catch (NoInputException | UsageException unreadable) {
        String message = String.valueOf(unreadable.getMessage());
        System.err.println("assay check: " + TerminalText.line(message));
        printJson(new Unreadable(file, message));
        codes.add(unreadable instanceof UsageException ? ExitCode.USAGE : ExitCode.NO_INPUT);
      } catch (OutOfMemoryError full) {
        notice("assay check: " + file + ": " + Judge.outOfMemory());
        printJson(new Unreadable(file, Judge.outOfMemory()));
        codes.add(ExitCode.UNKNOWN);
      }
    }
    if (dot != null) {
      writeDot(dot, failure);
    }
    return codes.contains(ExitCode.INVALID) ? ExitCode.INVALID : ExitCode.gravest(codes);
  }

  /** Without a model or a workload, every argument must be a folder that may name one. */
  private void validate(HistoryFormat form) {
    if (options.hasSubject()) {
      options.validate();
      return;
    }
    for (Path file : files) {
      if (!Files.isDirectory(file)) {
        throw new UsageException(HistoryStart.of(file, form).advice(file));
      }
    }
  }

  private CheckOptions optionsFor(Path argument) {
    return Files.isDirectory(argument)
        ? options.completedBy(HistoryFolder.open(argument))
        : options;
  }

  static HistoryFormat format(String name) {
    return HistoryFormat.of(name)
        .orElseThrow(
            () -> new UsageException("unknown format " + name + "; see assay check --help"));
  }

  private int follow(HistoryFormat form) {
    if (files.size() > 1 || (form != HistoryFormat.AUTO && form != HistoryFormat.JSONL)) {
      throw new UsageException("--follow needs a single file in the format jsonl");
    }
    try (Interruption interruption = Interruption.watch()) {
      int code = checkAll((file, used) -> follow(file, used, interruption));
      return interruption.asked() ? ExitCode.INTERRUPTED : code;
    }
  }

  private Judgement follow(Path file, CheckOptions used, Interruption interruption) {
    Stopwatch watch = new Stopwatch();
    Consumer<String> progress = json ? _ -> {} : CheckCommand::notice;
    FollowedCheck.Result result =
        new FollowedCheck(used, interruption::asked, progress).follow(file, idle);
    Judgement judgement = result.violation().orElseGet(() -> judge(file, used, result.recorded()));
    publish(file, used, result.recorded(), judgement, watch.millis());
    return judgement;
  }

  private Judgement check(Path file, CheckOptions used, HistoryFormat form) {
    Stopwatch watch = new Stopwatch();
    RecordedHistory recorded;
    Judgement judgement;
    try (CheckProgress progress = new CheckProgress(file, StatusLine.onStderr())) {
      recorded = read(file, used, form, progress::counting);
      progress.checking(recorded.history().entries().size(), options.limits());
      judgement = judge(file, used, recorded);
    }
    publish(file, used, recorded, judgement, watch.millis());
    return judgement;
  }

  /** Prints the result, and writes the files that the options ask for. */
  private void publish(
      Path file, CheckOptions used, RecordedHistory recorded, Judgement judgement, long millis) {
    List<Entry> entries = recorded.history().entries();
    Checked checked = summary(file, used, recorded, judgement, millis);
    recorded.history().notices().forEach(notice -> notice(file + ": " + notice));
    printEither(checked, () -> print(checked, judgement, entries, used));
    if (report != null) {
      writeReport(report, checked, judgement, entries, used.subject());
    }
    if (witness != null) {
      writeWitness(witness, judgement);
    }
  }

  private Judgement judge(Path file, CheckOptions used, RecordedHistory recorded) {
    List<Entry> entries = recorded.history().entries();
    List<Checker> checkers = new ArrayList<>(used.checkers(entries, recorded.meaning()));
    checkers.replaceAll(checker -> witness == null ? checker : checker.withWitness());
    try {
      return Judge.judge(entries, checkers, options.limits());
    } catch (HistoryException contradictory) {
      throw NoInputException.of(file, contradictory);
    }
  }

  private RecordedHistory read(
      Path file, CheckOptions used, HistoryFormat form, UnaryOperator<InputStream> watched) {
    try (InputStream in = new BufferedInputStream(watched.apply(Files.newInputStream(file)))) {
      RecordedHistory recorded = HistoryFiles.recorded(in, form);
      History history = recorded.history();
      if (used.ofFolder() && used.subject().equals("kafka")) {
        history = PollResults.completed(history, file);
      }
      return used.interpreted(new RecordedHistory(history, recorded.meaning()));
    } catch (IOException | RuntimeException unreadable) {
      throw NoInputException.of(file, unreadable);
    }
  }

  private Checked summary(
      Path file, CheckOptions used, RecordedHistory recorded, Judgement judgement, long millis) {
    List<Entry> entries = recorded.history().entries();
    Meaning meaning = recorded.meaning();
    String model = used.interprets(entries) ? used.subject() : "";
    List<Part> parts = new ArrayList<>();
    List<Map<String, Object>> evidence = new ArrayList<>();
    for (Guarantee each : judgement.guarantees()) {
      parts.add(new Part(each.name(), each.verdict().word(), each.reason()));
      if (each.verdict() == Verdict.INVALID) {
        each.evidence().forEach(entry -> evidence.add(EntryJson.toMap(entry)));
      }
    }
    return new Checked(
        file,
        judgement.verdict().word(),
        judgement.operationsInAll().all(),
        judgement.operationsInAll().info(),
        millis,
        judgement.reason(),
        evidence,
        parts,
        recorded.history().notices(),
        used.assumed(entries, Remarks.assumed(model, entries, meaning, used.settings(meaning))),
        Remarks.hints(model, entries),
        Keys.of(judgement));
  }

  /** Lists every guarantee of a workload, but only the counterexample of a model. */
  private void print(Checked checked, Judgement judgement, List<Entry> entries, CheckOptions used) {
    String verdict = Screen.OUT.coloured(judgement.verdict(), checked.verdict());
    headline(
        checked, judgement.operationsInAll().fail(), verdict, TerminalText.line(checked.reason()));
    if (used.ofWorkload()) {
      boolean cutOff =
          Events.of(entries, Events.RUN).findAny().isPresent()
              && Events.of(entries, Events.END).findAny().isEmpty();
      VerdictText.guarantees(judgement, cutOff);
    } else {
      ReportOrder.withoutRepeats(judgement.guarantees()).stream()
          .filter(guarantee -> guarantee.verdict() != Verdict.VALID)
          .flatMap(guarantee -> guarantee.story().stream())
          .forEach(each -> System.out.println("    " + TerminalText.line(each)));
    }
    checked
        .keys()
        .ifPresent(keys -> System.out.println("    " + keys.text(options.limits().allKeys())));
    judgement.outageWarning().ifPresent(text -> System.out.println("  " + text));
    checked
        .assumed()
        .ifPresent(each -> System.out.println("    assumed " + TerminalText.line(each)));
    checked.hints().forEach(each -> System.out.println("    hint: " + TerminalText.line(each)));
  }

  private static void headline(Checked checked, long failed, String verdict, String reason) {
    System.out.printf(
        "%s: %s (%d operations, %s%d ms): %s%n",
        checked.file(),
        verdict,
        checked.operations(),
        failed == 0 ? "" : failed + " of them failed, ",
        checked.millis(),
        reason);
  }

  private void writeReport(
      Path page, Checked checked, Judgement judgement, List<Entry> entries, String subject) {
    Map<String, String> remarks = new LinkedHashMap<>();
    remarks.put("Assumed", TerminalText.line(checked.assumed().orElse("")));
    remarks.put("Hint", TerminalText.line(String.join("; ", checked.hints())));
    remarks.put("Notice", TerminalText.line(String.join("; ", checked.notices())));
    remarks.values().removeIf(String::isEmpty);
    List<String> words =
        Objects.requireNonNull(spec).root().commandLine().getParseResult().originalArgs();
    String command = PastedCommand.of(words.toArray(String[]::new));
    String name = String.valueOf(checked.file().getFileName());
    ReportInput input =
        RecordedInput.of(name, subject, entries, judgement, command, Versions.all(), remarks);
    OutputException.unlessWritten(page, () -> ReportWriter.write(input, page));
  }

  private static void writeDot(Path file, FailureGraph failure) {
    if (failure.isEmpty()) {
      System.err.println(file + " was not written: the check found no violation that has a graph");
    } else {
      OutputException.unlessWritten(file, () -> Files.writeString(file, FailureDot.of(failure)));
    }
  }

  private static void writeWitness(Path file, Judgement judgement) {
    List<Witness> all = new ArrayList<>();
    for (Guarantee guarantee : judgement.guarantees()) {
      if (guarantee.details().get(Checker.WITNESS) instanceof Map<?, ?> orders) {
        orders.forEach((key, order) -> all.add(new Witness(guarantee.name(), key, order)));
      }
    }
    OutputException.unlessWritten(
        file, () -> Files.write(file, all.stream().map(JsonText::of).toList()));
    if (all.isEmpty()) {
      System.err.println(file + " is empty: no valid order of operations was found as a witness");
    }
  }
}
