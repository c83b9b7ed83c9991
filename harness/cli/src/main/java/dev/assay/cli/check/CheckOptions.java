package dev.assay.cli.check;

import dev.assay.checker.Checker;
import dev.assay.checker.Limits;
import dev.assay.checker.bank.BankChecker;
import dev.assay.checker.history.Entry;
import dev.assay.checker.history.Events;
import dev.assay.checker.history.HistoryException;
import dev.assay.checker.history.JsonValues;
import dev.assay.checker.history.Nil;
import dev.assay.checker.judge.CheckRegistry;
import dev.assay.checker.judge.ModelCheckers;
import dev.assay.checker.judge.ModelSettings;
import dev.assay.checker.judge.NamedCheck;
import dev.assay.checker.judge.PrefixCheck;
import dev.assay.checker.judge.WorkloadCheckers;
import dev.assay.checker.kafka.KafkaChecker;
import dev.assay.checker.model.FailedOps;
import dev.assay.checker.model.NilReads;
import dev.assay.checker.recorded.ClockDoubt;
import dev.assay.checker.txn.Consistency;
import dev.assay.engine.UsageException;
import dev.assay.engine.workload.WorkloadCatalog;
import dev.assay.history.formats.Independent;
import dev.assay.history.formats.Meaning;
import dev.assay.history.formats.RecordedHistory;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Option;
import picocli.CommandLine.TypeConversionException;

/** The options that select the checks for a recorded history, and how the history is read. */
final class CheckOptions implements Cloneable {
  static final String ECHO =
      "Maelstrom's echo workload has no state, so there is nothing to check for consistency";

  private static final Map<String, FailedOps> FAILED_OPS =
      Map.of(
          "constrain", FailedOps.CONSTRAIN,
          "mismatch", FailedOps.CONSTRAIN_MISMATCH,
          "drop", FailedOps.DROP);
  private static final Map<String, NilReads> NIL_READS =
      Map.of("absent", NilReads.ABSENT, "unknown", NilReads.UNKNOWN);
  private static final Map<String, Boolean> RULES = Map.of("model", false, "workload", true);

  @Option(names = "--workload")
  private @Nullable String workload;

  @Option(names = "--model")
  private @Nullable String model;

  @Option(names = "--plugin", paramLabel = "JAR", descriptionKey = "workload-plugin")
  private String plugin = "";

  @Option(names = "--rules", paramLabel = "WORD")
  private @Nullable String rules;

  @Option(names = "--independent")
  boolean independent;

  @Option(names = "--failed-ops", paramLabel = "WORD")
  private @Nullable String failedOps;

  @Option(names = "--nil", paramLabel = "WORD")
  private @Nullable String nil;

  @Option(names = "--initial", paramLabel = "VALUE")
  private @Nullable String initial;

  @Option(names = "--total")
  private @Nullable Long total;

  @Option(names = "--negative-balances")
  private boolean negativeBalances;

  @Option(names = "--fail-on-stale")
  private boolean failOnStale;

  @Option(names = "--isolated-log-writes")
  private boolean isolatedLogWrites;

  @Option(names = "--consistency")
  private @Nullable String consistency;

  @Option(names = "--timeout")
  private Duration timeout = Duration.ofSeconds(60);

  @Option(names = "--memory", paramLabel = "SIZE", converter = Sizes.class)
  private Long memory = Runtime.getRuntime().maxMemory();

  @Option(names = "--all-keys")
  private boolean allKeys;

  @Option(names = "--no-counterexample")
  boolean noCounterexample;

  /** Whether the history is checked while it grows. */
  boolean followed;

  /** The settings that {@link #completedBy} added, in words. */
  private String fromFolder = "";

  private @Nullable Path historyInFolder;

  /** Sets an option whose value is any word; false for other options. */
  boolean set(String option, String word) {
    switch (option) {
      case "--model" -> model = word;
      case "--workload" -> workload = word;
      case "--consistency" -> consistency = word;
      case "--failed-ops" -> failedOps = word;
      case "--nil" -> nil = word;
      default -> {
        return false;
      }
    }
    return true;
  }

  /** The model that checks a Maelstrom workload; null for any other name. */
  static @Nullable String ofMaelstrom(String name) {
    return switch (name) {
      case "broadcast", "g-set" -> "set-full";
      case "g-counter", "pn-counter" -> "pn-counter";
      case "lin-kv" -> "cas-register";
      case "txn-list-append" -> "list-append";
      case "txn-rw-register" -> "rw-register";
      case "kafka", "unique-ids" -> name;
      default -> null;
    };
  }

  /** The line that lists all workloads and models. */
  static String choices() {
    return "give exactly one of --workload and --model; the workloads are %s; the models are %s"
        .formatted(
            String.join(", ", WorkloadCheckers.names()), String.join(", ", ModelCheckers.names()));
  }

  /**
   * A validated copy in which a folder's settings replace the options that were not given.
   *
   * @throws UsageException if neither the options nor the folder name a model or workload
   */
  CheckOptions completedBy(HistoryFolder folder) {
    CheckOptions all = copy();
    List<String> taken = new ArrayList<>();
    if (!hasSubject()) {
      all.workload = folder.workload().orElse(null);
      all.model = all.ofWorkload() ? null : folder.model().orElse(null);
      if (!all.hasSubject()) {
        throw new UsageException(folder.start().advice(folder.history()));
      }
      UsageException.refuse(
          all.ofWorkload()
              && !all.is(NamedCheck::isWorkload)
              && !WorkloadCatalog.of(plugin).names().contains(all.subject()),
          folder.history() + ": " + WorkloadCatalog.needsPlugin(all.subject()));
      taken.add(all.ofWorkload() ? "--workload " + all.workload : "--model " + all.model);
    }
    if (folder.independent() && !all.splitsKeys()) {
      all.independent = true;
      taken.add("--independent");
    }
    if (consistency == null
        && all.is(NamedCheck::isTransactional)
        && folder.start().ofRun(Events.CONSISTENCY).isEmpty()) {
      all.consistency = folder.onlyConsistency().orElse(null);
      taken.add(
          all.consistency != null
              ? "--consistency " + all.consistency
              : "--consistency strict-serializable (the default; the folder names none)");
    }
    all.fromFolder = String.join(" ", taken);
    all.historyInFolder = folder.history();
    all.validate();
    return all;
  }

  private CheckOptions copy() {
    try {
      return (CheckOptions) clone();
    } catch (CloneNotSupportedException impossible) {
      throw new AssertionError(impossible);
    }
  }

  /** The settings that a folder or the history supplied, and then the other assumptions. */
  Optional<String> assumed(List<Entry> history, Optional<String> others) {
    Optional<String> ofFolder =
        fromFolder.isEmpty() ? Optional.empty() : Optional.of("from the folder: " + fromFolder);
    return Stream.of(ofFolder, selectedBy(history), others)
        .flatMap(Optional::stream)
        .reduce((first, second) -> first + "; " + second);
  }

  boolean ofFolder() {
    return historyInFolder != null;
  }

  /** The history that a command-line argument names. */
  Path history(Path argument) {
    return historyInFolder == null ? argument : historyInFolder;
  }

  boolean hasSubject() {
    return workload != null || model != null;
  }

  /** Whether values are [key, value] pairs. */
  boolean splitsKeys() {
    return independent || "lin-kv".equals(model);
  }

  /** The workload's name, or the model's as {@link ModelCheckers} knows it. */
  String subject() {
    if (workload != null) {
      return workload;
    }
    String name = String.valueOf(model);
    return Objects.requireNonNullElse(ofMaelstrom(name), name);
  }

  boolean ofWorkload() {
    return workload != null;
  }

  /** A quarter of the memory is left for the history and the virtual machine. */
  Limits limits() {
    return new Limits(timeout.toMillis(), memory / 4 * 3, allKeys, !noCounterexample);
  }

  /** Rejects invalid combinations of options, before any file is read. */
  void validate() {
    if ((workload == null) == (model == null)) {
      throw new UsageException(choices());
    }
    UsageException.refuse("echo".equals(model), ECHO);
    requireSupport(initial != null, "--initial", NamedCheck::takesInitial);
    requireSupport(rules != null, "--rules", NamedCheck::takesRules);
    UsageException.refuse(
        "workload".equals(rules) && initial != null && !initial.equals("0"),
        "the counters of a workload start at 0: omit --initial or --rules workload");
    if (!plugin.isEmpty()) {
      // A name that clashes with a built-in one must not silently select the built-in check.
      var _ = WorkloadCatalog.of(plugin);
    }
    if ((total != null || negativeBalances) && !"bank".equals(workload)) {
      throw new UsageException(
          (total != null ? "--total" : "--negative-balances") + " works only with --workload bank");
    }
    UsageException.refuse(
        failOnStale && !subject().equals("set-full"),
        "--fail-on-stale works only with --model set-full or --workload set-full");
    UsageException.refuse(
        isolatedLogWrites && !subject().matches("kafka(-txn)?"),
        "--isolated-log-writes works only with --model kafka or --workload kafka-txn");
    checkers(List.of(), Meaning.ASSAY);
    if (followed && !is(NamedCheck::isPrefixClosed)) {
      String names = String.join(", ", CheckRegistry.names(NamedCheck::isPrefixClosed));
      throw new UsageException("--follow works only with %s, not %s".formatted(names, subject()));
    }
  }

  private boolean is(Predicate<NamedCheck> property) {
    return CheckRegistry.named(subject()).filter(property).isPresent();
  }

  private void requireSupport(boolean given, String option, Predicate<NamedCheck> supports) {
    if (given && !is(supports)) {
      throw new UsageException(
          "%s works only with --model %s, not %s"
              .formatted(option, String.join("|", CheckRegistry.names(supports)), subject()));
    }
  }

  /** The checks of the data and, for the workload of an Assay run, those of the run itself. */
  List<Checker> checkers(List<Entry> history, Meaning meaning) {
    List<Checker> data = ofData(history, meaning);
    boolean ofRun = ofWorkload() && (history.isEmpty() || CheckRegistry.isRun(history));
    return (ofRun ? CheckRegistry.withRunChecks(data) : data)
        .stream().<Checker>map(ClockDoubt::new).toList();
  }

  /** A built-in check loads no workload, since the search for services opens every jar. */
  private List<Checker> ofData(List<Entry> history, Meaning meaning) {
    ModelSettings settings = settings(meaning);
    if (ofWorkload() && !is(NamedCheck::isWorkload)) {
      return WorkloadCatalog.find(subject(), plugin).checkers();
    }
    if (!ofWorkload() && !is(NamedCheck::isModel)) {
      throw UsageException.unknown("model", subject(), ModelCheckers.names());
    }
    if (total != null || negativeBalances) {
      return List.of(
          new BankChecker(
              total == null ? OptionalLong.empty() : OptionalLong.of(total), negativeBalances));
    }
    if (isolatedLogWrites) {
      return List.of(new KafkaChecker(true));
    }
    boolean ofRun = workloadRules(history);
    NamedCheck check = CheckRegistry.named(subject()).orElseThrow();
    try {
      return consistency == null
          ? check.asClaimed(settings, claimed -> check.ofRecorded(claimed, meaning, ofRun))
          : check.ofRecorded(settings, meaning, ofRun);
    } catch (IllegalArgumentException beginning) {
      throw new UsageException("--initial %s: %s".formatted(initial, beginning.getMessage()));
    }
  }

  /**
   * Independent of whether --model or --workload named the check. The workload's rules need its own
   * operations and final phase, and its counters start at 0. A followed history cannot change its
   * rules at the final phase, since its prefixes have been checked by then.
   */
  private boolean workloadRules(List<Entry> history) {
    Object recorded = Events.run(history).get("workload");
    boolean ofThisWorkload =
        recorded == null
            ? !Events.run(history).isEmpty()
                || (!followed && Events.finalPhase(history) < Long.MAX_VALUE)
            : recorded.equals(subject());
    return word(RULES, "--rules", rules)
        .orElse(ofThisWorkload && (initial == null || initial.equals("0")));
  }

  /** The option that the history supplied, unless --model or --workload already suggests it. */
  private Optional<String> selectedBy(List<Entry> history) {
    if (rules == null && is(NamedCheck::takesRules) && workloadRules(history) != ofWorkload()) {
      return Optional.of(
          ofWorkload()
              ? "--rules model, since this is not a run of the workload (or pass --rules workload)"
              : "--rules workload, since this is a run of the workload (or pass --rules model)");
    }
    return consistency == null && !ofWorkload() && is(NamedCheck::isTransactional)
        ? Optional.ofNullable(Events.run(history).get(Events.CONSISTENCY))
            .map("--consistency %s, which the run claims"::formatted)
        : Optional.empty();
  }

  /** The check for a prefix of a followed history, which has Assay's conventions. */
  PrefixCheck ofPrefix(List<Entry> prefix) {
    List<Checker> data =
        ofData(prefix, Meaning.ASSAY).stream().<Checker>map(ClockDoubt::new).toList();
    return new PrefixCheck(CheckRegistry.named(subject()).orElseThrow(), data, limits());
  }

  /** The history as these options read it: with a folder's conventions, and split by key. */
  RecordedHistory interpreted(RecordedHistory recorded) {
    // A lone log is read as porcupine reads it, but a store's history.txt is Jepsen's.
    boolean jepsens = ofFolder() && recorded.meaning() == Meaning.PORCUPINE;
    return new RecordedHistory(
        splitsKeys() ? Independent.split(recorded.history()) : recorded.history(),
        jepsens ? Meaning.JEPSEN : recorded.meaning());
  }

  /** Whether a model interprets the history, so that its assumptions are worth reporting. */
  boolean interprets(List<Entry> history) {
    return is(NamedCheck::isModel) && !(ofWorkload() && CheckRegistry.isRun(history));
  }

  /** The recording tool's defaults, overridden by the options. */
  ModelSettings settings(Meaning meaning) {
    String name = consistency == null ? Consistency.STRICT_SERIALIZABLE.word() : consistency;
    Consistency asked = Consistency.of(name).orElseThrow(() -> unknownConsistency(name));
    ModelSettings settings = ModelSettings.of(meaning, asked);
    settings =
        word(FAILED_OPS, "--failed-ops", failedOps).map(settings::withFailedOps).orElse(settings);
    settings = word(NIL_READS, "--nil", nil).map(settings::withNilReads).orElse(settings);

    settings = failOnStale ? settings.failingOnStale() : settings;
    if (initial != null) {
      return settings.beginningWith(value(initial));
    }
    // Maelstrom's stores start empty, so a value that no client wrote is a violation.
    return switch (String.valueOf(model)) {
      case "lin-kv" -> settings.beginningWith(Nil.NIL);
      case "txn-rw-register" -> settings.beginningWith(Map.of());
      default -> settings;
    };
  }

  private static UsageException unknownConsistency(String name) {
    return new UsageException(
        switch (name) {
          case "linearizable",
              "sequential",
              "PRAM",
              "writes-follow-reads",
              "monotonic-reads",
              "monotonic-writes",
              "read-your-writes" ->
              "--consistency %s applies to single objects, not to transactions;".formatted(name)
                  + " use strict-serializable to require real-time order, or a model such as"
                  + " strong-session-serializable to require each process's own order";
          default ->
              "--consistency must be one of %s, not %s"
                  .formatted(String.join(", ", Consistency.names()), name);
        });
  }

  private static <E> Optional<E> word(Map<String, E> known, String option, @Nullable String word) {
    if (word == null) {
      return Optional.empty();
    }
    E value = known.get(word);
    if (value == null) {
      String words = String.join(" or ", new TreeSet<>(known.keySet()));
      throw new UsageException("%s must be %s, not %s".formatted(option, words, word));
    }
    return Optional.of(value);
  }

  /** Parses JSON. A bare word is taken as a string, since shells remove quotes. */
  private static Object value(String text) {
    try {
      return JsonValues.parse(text);
    } catch (HistoryException word) {
      if (text.isBlank() || "[{\"".indexOf(text.strip().charAt(0)) >= 0) {
        throw new UsageException("--initial '%s': %s".formatted(text, word.getMessage()));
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
        throw new TypeConversionException(
            "'" + text + "' is not a size: 1 to 999999, followed by k, m or g");
      }
      int shift = 10 * (1 + "kmg".indexOf(matcher.group(2)));
      return Long.parseLong(matcher.group(1)) << shift;
    }
  }
}
