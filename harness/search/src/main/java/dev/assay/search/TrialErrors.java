package dev.assay.search;

import dev.assay.batch.ResultFiles;
import dev.assay.cluster.EnvironmentException;
import dev.assay.core.run.ErrorText;
import dev.assay.core.run.OutputException;
import dev.assay.engine.InterruptedRunException;
import dev.assay.engine.NoInputException;
import dev.assay.engine.UsageException;
import dev.assay.report.suite.SearchSummary;
import dev.assay.report.suite.Status;
import dev.assay.search.trial.Hostings;
import dev.assay.search.trial.Job;
import dev.assay.search.trial.Outcome;
import dev.assay.search.trial.Purpose;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * The errors that kept trials of one command from their verdicts. They do not end the search,
 * unless nearly all trials have one. Each different error is printed once, and gets a file with its
 * stack trace. Confined to the search's thread.
 */
final class TrialErrors {
  /** The search stops if at least this many trials have failed, and nine of every ten. */
  private static final int MIN_FAILED = 10;

  /** A generator gets no further turn after this many errors in a row. */
  private static final int MAX_IN_A_ROW = 5;

  /** Further errors are counted with the last of these. */
  private static final int MAX_DIFFERENT = 20;

  private static final int MAX_STACK_CHARS = 20_000;

  private final Hostings hostings;
  private final ExploreFiles files;
  private final Consumer<String> announce;
  private final SequencedMap<String, SearchSummary.Failure> failures = new LinkedHashMap<>();
  private final Map<Purpose, Integer> inARow = new EnumMap<>(Purpose.class);
  private int failed;
  private int passed;

  TrialErrors(Hostings hostings, ExploreFiles files, Consumer<String> announce) {
    this.hostings = hostings;
    this.files = files;
    this.announce = announce;
  }

  /** Throws the errors after which no trial can go on: an interruption, and a full disk. */
  static void rethrowIfFatal(Throwable error) {
    if (error instanceof InterruptedRunException || error instanceof OutputException) {
      throw (RuntimeException) error;
    }
  }

  /** Whether its message tells the user what to change, as opposed to a bug in Assay. */
  static boolean isOfUser(Throwable error) {
    return error instanceof UsageException
        || error instanceof EnvironmentException
        || error instanceof NoInputException;
  }

  /** The outcome of a trial that an error has ended. */
  static Outcome outcome(Job job, Throwable error, long millis) {
    return Outcome.of(job, Status.UNKNOWN, false, "error: " + ErrorText.message(error), millis);
  }

  /** Records a trial that had no error. */
  void passed(Job job) {
    passed++;
    inARow.remove(job.purpose());
  }

  /** Records the error of a trial that ran with this seed. */
  void failed(Job job, long seed, Throwable error) {
    add(job.purpose(), job.title(), seed, error, name -> again(job, seed, name));
  }

  /** Records that a generator could not propose a trial. The search's seed repeats that. */
  void failed(Purpose generator, Throwable error) {
    String title = "the next trial of " + generator.source();
    add(generator, title, hostings.usual().place().seed(), error, _ -> files.again());
  }

  private String again(Job job, long seed, String name) {
    try {
      return job.state() == null && job.finding() == 0
          ? files.runOf(name, hostings.schedule(job.trial()), seed)
          : files.again();
    } catch (RuntimeException unwritable) {
      // The error may be that the trial has no schedule.
      rethrowIfFatal(unwritable);
      return files.again();
    }
  }

  private void add(
      Purpose purpose, String title, long seed, Throwable error, UnaryOperator<String> again) {
    rethrowIfFatal(error);
    failed++;
    inARow.merge(purpose, 1, Integer::sum);
    String key = place(error);
    if (!failures.containsKey(key) && failures.size() == MAX_DIFFERENT) {
      key = failures.lastEntry().getKey();
    }
    SearchSummary.Failure known = failures.get(key);
    if (known != null) {
      failures.put(key, known.onceMore());
      return;
    }
    String name = files.unusedName("error", ".txt");
    String stack = stack(error);
    var failure =
        new SearchSummary.Failure(
            ErrorText.message(error), !isOfUser(error), 1, title, seed, stack, again.apply(name));
    failures.put(key, failure);
    Path file = files.resolve(name + ".txt");
    ResultFiles.write(file, "%s\nseed %d\n%s\n\n%s".formatted(title, seed, failure.again(), stack));
    announce.accept(
        "%s in the trial \"%s\" (seed %d): %s; see %s"
            .formatted(
                failure.internal() ? "internal error in Assay" : "error",
                title,
                seed,
                failure.error(),
                file));
  }

  /** Groups errors by their top frames, because messages differ in numbers and paths. */
  private static String place(Throwable error) {
    Throwable cause = error;
    for (int depth = 0; depth < 10 && cause.getCause() != null; depth++) {
      cause = cause.getCause();
    }
    return cause.getClass().getName() + Stream.of(cause.getStackTrace()).limit(3).toList();
  }

  private static String stack(Throwable error) {
    StringWriter text = new StringWriter();
    error.printStackTrace(new PrintWriter(text));
    return text.getBuffer().substring(0, Math.min(text.getBuffer().length(), MAX_STACK_CHARS));
  }

  boolean hasGivenUp(Purpose generator) {
    return inARow.getOrDefault(generator, 0) >= MAX_IN_A_ROW;
  }

  boolean nearlyAllFailed() {
    return failed > 0 && failed >= 9L * passed;
  }

  boolean preventSearch() {
    return failed >= MIN_FAILED && nearlyAllFailed();
  }

  List<SearchSummary.Failure> all() {
    return List.copyOf(failures.values());
  }

  /** A sentence on each generator that was given up. */
  List<String> notes() {
    return inARow.keySet().stream()
        .filter(this::hasGivenUp)
        .map(it ->
            "The search gave up %s after %d errors in a row.".formatted(it.source(), MAX_IN_A_ROW))
        .toList();
  }
}
