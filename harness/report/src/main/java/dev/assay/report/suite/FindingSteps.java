package dev.assay.report.suite;

import dev.assay.checker.exercise.Circumstance;
import dev.assay.checker.history.Entry;
import dev.assay.checker.history.EntryJson;
import dev.assay.checker.history.EntryType;
import dev.assay.checker.history.Events;
import dev.assay.checker.history.HistoryException;
import dev.assay.core.run.RunFiles;
import dev.assay.report.history.Operation;
import dev.assay.report.history.RunHistory;
import dev.assay.report.text.Names;
import dev.assay.report.text.ShortenedList;
import dev.assay.report.text.Wording;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * The steps to a run's violation: the faults and elections that its explanation lists, without
 * Assay's waits between them, and the operations of its counterexample. It does not read the
 * history.
 */
public final class FindingSteps {
  private static final JsonMapper JSON = JsonMapper.builder().build();
  private static final int MOST_STEPS = 20;
  private static final int MOST_OPERATIONS = 6;
  private static final int LONGEST_STEP = 300;
  private static final int LONGEST_VALUE = 60;

  /** A client's library answers these by itself. */
  private static final List<String> OF_LIBRARY = List.of("discover", "view", "alive");

  /** With locks and elections, it matters which client succeeded, and no node need take part. */
  private static final List<String> OF_HOLDER =
      List.of("acquire", "work", "release", "campaign", "lead", "publish", "resign");

  private FindingSteps() {}

  private record Step(long nanos, String text) {}

  /**
   * One sentence for each step, in the order of time, and then any known issue. Empty if the run
   * has no violation, or if its verdict is unreadable or not yet written.
   *
   * @param text the finding's text, which ends with the reason of its violation
   */
  public static List<String> of(RunFiles files, String text) {
    try {
      return violation(JSON.readTree(Files.readAllBytes(files.verdict())), text)
          .map(it -> steps(it, Names.of(files)))
          .orElse(List.of());
    } catch (IOException | JacksonException | HistoryException _) {
      return List.of();
    }
  }

  /** The violated guarantee that gives the text its reason, or else the first one. */
  private static Optional<JsonNode> violation(JsonNode verdict, String text) {
    return verdict
        .path("guarantees")
        .valueStream()
        .filter(each -> each.path("verdict").asString("").equals("invalid"))
        .min(Comparator.comparing(each -> !text.endsWith(each.path("reason").asString(""))));
  }

  private static List<String> steps(JsonNode violation, Names names) {
    List<String> story = violation.path("story").valueStream().map(JsonNode::asString).toList();
    List<Step> all = new ArrayList<>();
    for (Circumstance each : Circumstance.listedIn(story)) {
      String until =
          each.toNanos() > each.fromNanos() ? ", until " + Wording.at(each.toNanos()) : "";
      all.add(new Step(each.fromNanos(), each.text() + until));
    }
    ShortenedList<Operation> operations = ShortenedList.of(operations(violation), MOST_OPERATIONS);
    operations.first().forEach(each -> all.add(step(each, names)));
    operations.last().forEach(each -> all.add(step(each, names)));
    all.sort(Comparator.comparingLong(Step::nanos));
    // A line that replaces a single step saves nothing.
    ShortenedList<Step> shown =
        ShortenedList.of(all, all.size() == MOST_STEPS + 1 ? all.size() : MOST_STEPS);
    List<String> lines = new ArrayList<>(sentences(shown.first()));
    if (shown.left() > 0) {
      lines.add("… " + Wording.count(shown.left(), "further step") + "; see the run's report.");
    }
    lines.addAll(sentences(shown.last()));
    story.stream().filter(FindingSteps::isKnownIssue).forEach(lines::add);
    return List.copyOf(lines);
  }

  static boolean isKnownIssue(String line) {
    return line.startsWith("Known issue in ");
  }

  private static List<String> sentences(List<Step> steps) {
    return steps.stream()
        .map(it -> "At " + Wording.at(it.nanos) + ": " + Wording.cut(it.text, LONGEST_STEP) + ".")
        .toList();
  }

  private static List<Operation> operations(JsonNode violation) {
    List<Entry> lines =
        violation
            .path("evidence")
            .valueStream()
            .map(line -> EntryJson.parse(line.toString()))
            .filter(Events::isOfOperation)
            .toList();
    return RunHistory.paired(lines);
  }

  private static Step step(Operation operation, Names names) {
    String asked = "“" + Wording.cut(Wording.asked(operation.invocation()), LONGEST_VALUE) + "”";
    String node =
        OF_LIBRARY.contains(operation.invocation().f())
            ? names.of(operation.invocation().actor())
            : Objects.toString(operation.node(), "the cluster");
    String answer = Wording.cut(operation.answer(), LONGEST_VALUE);
    long end = operation.end(operation.start());
    if (operation.outcome() == EntryType.OK && OF_HOLDER.contains(operation.invocation().f())) {
      String client = names.of(operation.invocation().actor());
      boolean bare = answer.isEmpty() || answer.matches("\\{\\w+: nil}");
      return new Step(end, client + " succeeded in " + asked + (bare ? "" : " with " + answer));
    }
    if (operation.outcome() == EntryType.OK) {
      return answer.isEmpty()
          ? new Step(end, node + " acknowledged " + asked)
          : new Step(end, node + " answered " + asked + " with " + answer);
    }
    return operation.outcome() == EntryType.FAIL
        ? new Step(end, asked + " failed on " + node + (answer.isEmpty() ? "" : ": " + answer))
        : new Step(operation.start(), asked + " was sent to " + node + ", with an unknown outcome");
  }
}
