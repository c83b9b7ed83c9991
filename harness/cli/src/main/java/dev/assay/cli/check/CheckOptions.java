package dev.assay.cli.check;

import dev.assay.checker.Checker;
import dev.assay.checker.Limits;
import dev.assay.checker.bank.BankChecker;
import dev.assay.checker.formats.Meaning;
import dev.assay.checker.history.Entry;
import dev.assay.checker.history.Events;
import dev.assay.checker.history.HistoryException;
import dev.assay.checker.history.JsonValues;
import dev.assay.checker.judge.ModelCheckers;
import dev.assay.checker.judge.ModelSettings;
import dev.assay.checker.judge.WorkloadCheckers;
import dev.assay.checker.model.FailedOps;
import dev.assay.checker.model.NilReads;
import dev.assay.checker.recorded.ClockDoubt;
import dev.assay.checker.recorded.RecordedChecks;
import dev.assay.checker.txn.Consistency;
import dev.assay.cli.output.Durations;
import dev.assay.engine.UsageException;
import dev.assay.workloads.Workloads;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Option;
import picocli.CommandLine.TypeConversionException;

/** The options that say what a recorded history is judged against, and how it is read. */
final class CheckOptions {
  private static final Map<String, FailedOps> FAILED_OPS =
      Map.of(
          "constrain", FailedOps.CONSTRAIN,
          "mismatch", FailedOps.CONSTRAIN_MISMATCH,
          "drop", FailedOps.DROP);
  private static final Map<String, NilReads> NIL_READS =
      Map.of("absent", NilReads.ABSENT, "unknown", NilReads.UNKNOWN);

  @Option(names = "--workload", description = "All the checks of that workload.")
  private @Nullable String workload;

  @Option(
      names = "--model",
      description = "A model to check against: cas-register, mutex, queue, list-append, …")
  private @Nullable String model;

  @Option(
      names = "--failed-ops",
      paramLabel = "WORD",
      description = {
        "What a compare-and-set that failed says: constrain (the value was another), mismatch (only"
            + " with that error) or drop (nothing). By default what the recorder's own tool takes"
            + " it for."
      })
  private @Nullable String failedOps;

  @Option(
      names = "--nil",
      paramLabel = "WORD",
      description = "What a read of nil says: absent or unknown. By default as above.")
  private @Nullable String nil;

  @Option(
      names = "--initial",
      paramLabel = "VALUE",
      description =
          "What a register or a counter holds at first, as JSON; for multi-register an object.")
  private @Nullable String initial;

  @Option(
      names = "--total",
      paramLabel = "N",
      description = "What the accounts of a bank hold together (what the first read shows).")
  private @Nullable Long total;

  @Option(
      names = "--consistency",
      paramLabel = "MODEL",
      description = "For transactions (strict-serializable).")
  private @Nullable String consistency;

  @Option(names = "--timeout", converter = Durations.class, description = "For each check (60s).")
  private Duration timeout = Duration.ofSeconds(60);

  @Option(names = "--memory", converter = Sizes.class, description = "For each check (2g).")
  private Long memory = Limits.DEFAULT.memoryBytes();

  /** The model's or the workload's name. */
  String subject() {
    return workload != null ? workload : String.valueOf(model);
  }

  boolean ofWorkload() {
    return workload != null;
  }

  long memoryBytes() {
    return memory;
  }

  /** A quarter of the memory is left for the history and the virtual machine. */
  Limits limits() {
    return new Limits(timeout.toMillis(), memory / 4 * 3);
  }

  /** Refuses what cannot be meant, before a file is read. */
  void validate() {
    if ((workload == null) == (model == null)) {
      throw new UsageException(
          "say what to check against: --workload "
              + String.join("|", WorkloadCheckers.names())
              + " or --model "
              + String.join("|", ModelCheckers.names()));
    }
    if (initial != null
        && (!ModelCheckers.beginningAnywhere().contains(subject())
            || "rw-register".equals(workload))) {
      throw new UsageException(
          "--initial is for --model " + String.join("|", ModelCheckers.beginningAnywhere()));
    }
    if (consistency != null && ofWorkload() && Workloads.transactional().contains(subject())) {
      throw new UsageException(
          "a run's history names its consistency; for another one say --model " + workload);
    }
    if (total != null && !"bank".equals(workload)) {
      throw new UsageException("--total is for --workload bank");
    }
    checkers(List.of(), Meaning.ASSAY);
  }

  /** The checks for a history of such a recorder. */
  List<Checker> checkers(List<Entry> history, Meaning meaning) {
    if (workload != null) {
      return ofWorkload(workload, history);
    }
    String name = String.valueOf(model);
    try {
      return RecordedChecks.of(name, settings(meaning), meaning)
          .map(List::of)
          .orElseThrow(() -> UsageException.unknown("model", name, ModelCheckers.names()));
    } catch (IllegalArgumentException beginning) {
      throw new UsageException("--initial %s: %s".formatted(initial, beginning.getMessage()));
    }
  }

  /** The promises of a run are asked for where it was one of ours, and the data's always. */
  private List<Checker> ofWorkload(String name, List<Entry> history) {
    List<Checker> all =
        WorkloadCheckers.of(name)
            .orElseThrow(() -> UsageException.unknown("workload", name, WorkloadCheckers.names()));
    boolean ofRun = history.isEmpty() || history.stream().anyMatch(entry -> Events.ofRunner(entry));
    List<Checker> asked = ofRun ? all : WorkloadCheckers.ofData(name).orElse(all);
    return asked.stream()
        .map(this::withTotal)
        .map(checker -> (Checker) new ClockDoubt(checker))
        .toList();
  }

  private Checker withTotal(Checker checker) {
    return total != null && checker instanceof BankChecker
        ? new BankChecker(OptionalLong.of(total))
        : checker;
  }

  /** How the model is taken, with the recorder's meaning where the user says nothing. */
  ModelSettings settings(Meaning meaning) {
    Consistency asked =
        Consistency.of(consistency == null ? Consistency.STRICT_SERIALIZABLE.word() : consistency)
            .orElseThrow(() ->
                new UsageException(
                    "--consistency must be one of %s, not %s"
                        .formatted(String.join(", ", Consistency.names()), consistency)));
    ModelSettings usual = ModelSettings.of(meaning, asked);
    return new ModelSettings(
        word(FAILED_OPS, "--failed-ops", failedOps).orElse(usual.failedOps()),
        word(NIL_READS, "--nil", nil).orElse(usual.nilReads()),
        asked,
        Optional.ofNullable(initial).map(CheckOptions::value));
  }

  private static <E> Optional<E> word(Map<String, E> known, String option, @Nullable String word) {
    if (word == null) {
      return Optional.empty();
    }
    E value = known.get(word);
    if (value == null) {
      throw new UsageException(
          "%s must be %s, not %s"
              .formatted(
                  option, String.join(" or ", known.keySet().stream().sorted().toList()), word));
    }
    return Optional.of(value);
  }

  /** JSON; a word that is none is the text itself, since quotes are lost in a shell. */
  private static Object value(String text) {
    try {
      return JsonValues.parse(text);
    } catch (HistoryException word) {
      if (text.isBlank() || "[{\"".indexOf(text.strip().charAt(0)) >= 0) {
        throw new UsageException("--initial %s: %s".formatted(text, word.getMessage()));
      }
      return text;
    }
  }

  /** Reads {@code 512m} and {@code 2g}. */
  public static final class Sizes implements ITypeConverter<Long> {
    private static final Pattern FORM = Pattern.compile("(\\d{1,6})([kmg])");

    @Override
    public Long convert(String text) {
      Matcher matcher = FORM.matcher(text);
      if (!matcher.matches() || Long.parseLong(matcher.group(1)) == 0) {
        throw new TypeConversionException("'" + text + "' is no size; write 512m or 2g");
      }
      int shift =
          switch (matcher.group(2)) {
            case "k" -> 10;
            case "m" -> 20;
            default -> 30;
          };
      return Long.parseLong(matcher.group(1)) << shift;
    }
  }
}
