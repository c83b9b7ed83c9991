package dev.assay.report.cause;

import dev.assay.checker.history.Entry;
import dev.assay.checker.history.Events;
import dev.assay.checker.history.History;
import dev.assay.checker.verdict.Guarantee;
import dev.assay.core.run.RunFiles;
import dev.assay.core.run.TracedEvent;
import dev.assay.report.history.Operation;
import dev.assay.report.history.ReportInput;
import dev.assay.report.history.RunHistory;
import dev.assay.report.text.Wording;
import java.io.IOException;
import java.nio.file.Files;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * What led to a violation.
 *
 * @param rows those of the diagram, in order
 * @param focus the time at which the diagram opens
 * @param trail sentences on the write that is followed; empty if there is none
 * @param valid the steps of the nearest valid run, from its branch on
 * @param traced whether the rows include the nodes' messages and disk calls
 */
public record Cause(
    List<Row> rows,
    long focus,
    List<String> trail,
    Optional<DecidingMoment> moment,
    List<Row> valid,
    boolean traced) {
  /** Besides the counterexample's, the diagram has this many operations; the nearest ones. */
  private static final int MOST_OPERATIONS = 3_000;

  /** The same for a run without traced events, whose timeline already shows more. */
  private static final int MOST_UNTRACED_OPERATIONS = 300;

  private static final int MOST_STEPS = 6;
  private static final int MOST_TEXT_ROWS = 2_000;
  private static final int MOST_EXCERPT_ROWS = 3_000;

  /** Empty unless the run has a violation or traced events. Throws if a file is malformed. */
  public static Optional<Cause> of(
      ReportInput input, RunHistory history, List<String> nodes, RunFiles files)
      throws IOException {
    List<TracedEvent> events = input.recorded() ? List.of() : TracedEvent.read(files.events());
    if (input.recorded() || nodes.isEmpty() || (input.broken().isEmpty() && events.isEmpty())) {
      return Optional.empty();
    }
    List<Entry> evidence = evidence(input);
    Rows rows = new Rows(evidence, input.names());
    List<Operation> flagged = history.operations().stream().filter(rows::isEvidence).toList();
    Optional<Operation> write =
        events.isEmpty() ? Optional.empty() : WritePattern.suspect(flagged, Operation.READS);
    Optional<WritePattern> pattern =
        write.flatMap(it -> WritePattern.of(it, history.operations(), events));
    Optional<DecidingMoment> moment = DecidingMoment.read(files.moment());
    long focus =
        moment
            .filter(it -> it.total(false).runs() > 0)
            .map(DecidingMoment::nanos)
            .orElse(usualFocus(evidence, write, history));
    near(history.operations(), focus, rows, !events.isEmpty()).forEach(rows::add);
    Repeats repeats = new Repeats(causes(input.history(), events));
    for (TracedEvent each : LogLines.joined(events, starts(input))) {
      rows.add(each, repeats, it -> pattern.isPresent() && pattern.get().isIn(it));
    }
    TracedEvent.read(files.states()).forEach(each -> rows.add(each, repeats, _ -> false));
    rows.addFaultsAndEvents(history);
    rows.addClientEvents(evidence);
    input.messages().forEach(rows::add);
    List<Row> all = rows.sorted();
    return Optional.of(
        new Cause(
            all,
            focus,
            write.map(it -> WriteTrail.sentences(it, pattern, nodes, events)).orElse(List.of()),
            moment,
            moment.isEmpty() ? List.of() : validSteps(files.nearestValid(), moment.get(), input),
            !events.isEmpty()));
  }

  private static List<Entry> starts(ReportInput input) {
    return Events.of(input.history(), Events.STARTED).toList();
  }

  private static List<Entry> evidence(ReportInput input) {
    return input.broken().stream()
        .map(Guarantee::evidence)
        .filter(lines -> !lines.isEmpty())
        .findFirst()
        .orElse(List.of());
  }

  /**
   * The acknowledgement of the write, the state that broke an invariant, or the counterexample's
   * start.
   */
  private static long usualFocus(
      List<Entry> evidence, Optional<Operation> write, RunHistory history) {
    if (write.isPresent()) {
      return write.get().end(write.get().start());
    }
    if (!evidence.isEmpty() && Events.isNodeAnswer(evidence.getLast())) {
      return evidence.getLast().time();
    }
    return evidence.isEmpty() ? history.end() : evidence.getFirst().time();
  }

  private static List<Operation> near(List<Operation> all, long focus, Rows rows, boolean traced) {
    long reach =
        all.stream()
            .mapToLong(it -> Math.abs(it.start() - focus))
            .sorted()
            .skip(traced ? MOST_OPERATIONS : MOST_UNTRACED_OPERATIONS)
            .findFirst()
            .orElse(Long.MAX_VALUE);
    return all.stream()
        .filter(it -> Math.abs(it.start() - focus) < reach || rows.isEvidence(it))
        .toList();
  }

  private static long[] causes(List<Entry> history, List<TracedEvent> events) {
    return events.isEmpty()
        ? new long[0]
        : LongStream.concat(
                history.stream().mapToLong(Entry::time),
                events.stream()
                    .filter(it -> it.kind() == TracedEvent.Kind.WRITE)
                    .mapToLong(TracedEvent::time))
            .sorted()
            .toArray();
  }

  private static boolean isStep(Row row) {
    return !row.step().isEmpty() || (row.is(Row.EVIDENCE) && row.kind() != Row.Kind.REQUEST);
  }

  private static List<Row> validSteps(RunFiles valid, DecidingMoment moment, ReportInput input)
      throws IOException {
    if (Files.notExists(valid.history())) {
      return List.of();
    }
    RunHistory history = RunHistory.of(History.read(valid.history()).entries());
    Rows rows =
        new Rows(evidence(input).stream().map(line -> line.withIndex(-1)).toList(), input.names());
    rows.addFaultsAndEvents(history);
    history.operations().forEach(rows::add);
    return rows.sorted().stream()
        .filter(row -> row.time() > moment.nearestValid())
        .filter(row -> isStep(row) || (row.kind() == Row.Kind.RESPONSE && !row.is(Row.UNRELATED)))
        .limit(MOST_STEPS)
        .toList();
  }

  /** The row of the deciding moment: the last one at its time that says most. */
  public Optional<Row> deciding() {
    return moment.flatMap(it ->
        rows.stream()
            .filter(row ->
                row.time() == it.nanos()
                    || (row.kind() == Row.Kind.MESSAGE && row.ends().contains(it.nanos())))
            .max(Comparator.comparing((Row row) -> isStep(row)).thenComparingLong(Row::time)));
  }

  /** Sentences on the deciding moment; empty if it was not searched for. */
  public List<String> decision() {
    return moment.map(it -> it.sentences(deciding())).orElse(List.of());
  }

  /**
   * A bounded run of successive rows around the focus. Each node's last state before them comes
   * first, so that its lane begins with the right role.
   */
  public List<Row> excerpt() {
    int middle = (int) rows.stream().filter(row -> row.time() < focus).count();
    int from =
        Math.clamp(middle - MOST_EXCERPT_ROWS / 2, 0, Math.max(0, rows.size() - MOST_EXCERPT_ROWS));
    Map<String, Row> states = new TreeMap<>();
    rows.subList(0, from).stream()
        .filter(row -> row.kind() == Row.Kind.STATE)
        .forEach(row -> states.put(row.node(), row));
    return Stream.concat(
            states.values().stream().sorted(Comparator.comparingLong(Row::time)),
            rows.stream().skip(from).limit(MOST_EXCERPT_ROWS))
        .toList();
  }

  /**
   * The content of {@code diagram.txt}: the rows nearest to the focus, without the repeated ones.
   */
  public String text() {
    Stream<String> legend =
        Stream.of(
            "",
            "! marks the counterexample, and * the followed write. Repeated messages are left out.",
            "Fields such as {1:3} are guessed from the bytes, and a dot stands for zeros.");
    Stream<String> lines =
        rows.stream()
            .filter(row -> !row.is(Row.REPEATED))
            .sorted(
                Comparator.comparingLong(
                    row -> row.is(Row.EVIDENCE) ? 0 : Math.abs(row.time() - focus)))
            .limit(MOST_TEXT_ROWS)
            .sorted(Comparator.comparingLong(Row::time))
            .map(Cause::line);
    return String.join(
            "\n",
            Stream.of(decision().stream(), trail.stream(), legend, lines)
                .flatMap(it -> it)
                .map(Wording::visible)
                .toList())
        + "\n";
  }

  private static String line(Row row) {
    String fate =
        row.kind() != Row.Kind.MESSAGE
            ? ""
            : row.ends().isEmpty()
                ? " (never delivered)"
                : " (+" + Wording.lasting(row.ends().getFirst() - row.time()) + ")";
    String mark = row.is(Row.EVIDENCE) ? "!" : row.is(Row.MARKED) ? "*" : " ";
    return String.format(
        Locale.ROOT, "%11.6f %s %-13s %s%s", row.time() / 1e9, mark, row.who(), row.text(), fate);
  }
}
