package dev.assay.cluster.exit;

import dev.assay.checker.history.ExitReport;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Explains the exit of one process. Every title of a crash comes from here. */
public final class ExitReader {
  private static final int MAX_FRAMES = 24;

  /** A script may print a little more after its shell has reported the signal. */
  private static final int SHELL_LINES = 3;

  private static final String NO_STACK =
      "For a stack, use --cluster virtual, or build the server with a sanitizer.";

  private static final String CORRUPTED =
      "The damage was done earlier; a build with -fsanitize=address shows where.";

  /** The C library's own functions, which a server's wrappers call. */
  private static final Pattern ALLOCATOR =
      Pattern.compile("_int_(malloc|free|realloc)|malloc_(printerr|consolidate)|tcache_get");

  private final OptionalInt status;
  private final LogEnd log;
  private final UnaryOperator<String> files;
  private final @Nullable CoreStack core;

  /**
   * @param status empty if it is unknown
   * @param log the end of what this process has written, without that of earlier starts
   * @param files returns the text of a file that the log names, or the empty string
   */
  public ExitReader(
      OptionalInt status, String log, UnaryOperator<String> files, @Nullable CoreStack core) {
    this.status = status;
    this.log = LogEnd.of(log);
    this.files = files;
    this.core = core;
  }

  /** The signal that has ended the server, even if a script hides it; else empty. */
  public String signal() {
    String ofStatus = Signals.ofStatus(status.orElse(0));
    if (core != null || !ofStatus.isEmpty()) {
      return core == null ? ofStatus : core.signal();
    }
    return log.lines().reversed().stream()
        .limit(SHELL_LINES)
        .flatMap(line -> Signals.reportedIn(line).stream())
        .findFirst()
        .orElse("");
  }

  /** {@code coreNote} is a sentence on where the core file is, or empty. */
  public ExitReport report(String coreNote) {
    String signal = signal();
    Optional<LastWords> printed = withStack(signal);
    LastWords words = printed.orElseGet(() -> withoutStack(signal));
    List<Frame> frames = words.frames();
    String note = coreNote;
    if (core != null && frames.size() <= 1) {
      // An assertion's title does not depend on the core file, which real time lacks.
      frames = core.frames().isEmpty() ? frames : core.frames();
      note = (coreNote + " " + core.problem()).strip();
    } else if (core == null && printed.isEmpty() && isCrash(signal)) {
      note = NO_STACK;
    }
    if (words.kind().equals(LastWords.HEAP_CORRUPTION)) {
      note = (CORRUPTED + " " + note).strip();
    }
    return new ExitReport(words.title(), words.message(), shown(frames), note);
  }

  private static boolean isCrash(String signal) {
    return Signals.isDeliberate(signal) || signal.matches("SIG(SEGV|BUS|FPE|SYS)");
  }

  /** A report counts only if its runtime ends a process in the way in which this one has ended. */
  private Optional<LastWords> withStack(String signal) {
    if (!signal.isEmpty() && !isCrash(signal)) {
      return Optional.empty();
    }
    Optional<LastWords> words =
        NativeReports.sanitizer(log)
            .or(() -> JavaErrors.crash(log, files))
            .or(() -> GoPanics.read(log));
    if (signal.isEmpty() || Signals.isDeliberate(signal)) {
      words = words.or(() -> NativeReports.assertion(log)).or(() -> RustPanics.read(log));
    }
    return signal.isEmpty()
        ? words.or(() -> PythonTracebacks.read(log)).or(() -> JavaErrors.exception(log))
        : words;
  }

  private LastWords withoutStack(String signal) {
    if (signal.isEmpty()) {
      String exit = "exit status " + (status.isPresent() ? status.getAsInt() : "unknown");
      // The title claims only that the error came first.
      return FatalLines.fatal(log)
          .or(() ->
              FatalLines.error(log)
                  .filter(_ -> status.orElse(1) != 0)
                  .map(error -> after(exit, error)))
          .orElse(new LastWords(exit, "", List.of()));
    }
    Optional<LastWords> fatal = FatalLines.fatal(log).filter(_ -> Signals.isDeliberate(signal));
    LastWords dumped =
        new LastWords(
            signal,
            fatal.map(LastWords::message).orElse(""),
            core == null ? List.of() : core.frames());
    if (isInAllocator(dumped)) {
      return new LastWords(LastWords.HEAP_CORRUPTION, dumped.message(), dumped.frames());
    }
    return dumped.culprits().isEmpty()
        ? fatal.map(line -> after(signal, line)).orElse(dumped)
        : dumped;
  }

  private static boolean isInAllocator(LastWords words) {
    return FatalLines.HEAP.matcher(words.message()).find()
        || words.frames().stream()
            .takeWhile(frame -> !frame.own())
            .anyMatch(frame -> ALLOCATOR.matcher(frame.function()).matches());
  }

  private static LastWords after(String exit, LastWords line) {
    return new LastWords(exit + " after “" + line.kind() + "”", line.message(), List.of());
  }

  /** The server's own frames, and those that they have called directly. */
  private static List<String> shown(List<Frame> frames) {
    List<Boolean> own = frames.stream().map(Frame::own).toList();
    List<Frame> shown =
        own.contains(true)
            ? frames.subList(Math.max(0, own.indexOf(true) - 1), own.lastIndexOf(true) + 1)
            : frames;
    // A library that calls back, such as a sort, may have many frames between two of the server's.
    return IntStream.range(0, shown.size())
        .filter(at ->
            !own.contains(true)
                || at + 1 == shown.size()
                || shown.get(at).own()
                || shown.get(at + 1).own())
        .limit(MAX_FRAMES)
        .mapToObj(at -> shown.get(at).text())
        .toList();
  }
}
