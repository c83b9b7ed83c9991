package dev.assay.report.suite;

import dev.assay.checker.history.Entry;
import dev.assay.checker.history.EntryType;
import dev.assay.checker.history.Events;
import dev.assay.checker.history.History;
import dev.assay.checker.history.HistoryException;
import dev.assay.checker.history.Nil;
import dev.assay.checker.history.ReadHistory;
import dev.assay.checker.judge.LikeliestCause;
import dev.assay.checker.lease.LockStates;
import dev.assay.checker.run.CircumstanceFinder;
import dev.assay.checker.run.Suspects;
import dev.assay.checker.verdict.Circumstance;
import dev.assay.checker.verdict.Remark;
import dev.assay.core.run.RunFiles;
import dev.assay.report.history.Operation;
import dev.assay.report.history.RunHistory;
import dev.assay.report.text.ShortenedList;
import dev.assay.report.text.Wording;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * The steps to a run's violation: its circumstances, without Assay's waits between them, and the
 * operations of its counterexample.
 *
 * @param lead the likeliest fault and the deciding event; may be empty
 * @param sentences one for each step, in the order of time
 * @param notes on a known issue, and on what the disks had not synced at a computed crash
 */
public record FindingSteps(String lead, List<String> sentences, List<String> notes) {
  public static final FindingSteps NONE = new FindingSteps("", List.of(), List.of());

  private static final JsonMapper JSON = JsonMapper.builder().build();
  private static final int MOST_STEPS = 20;
  private static final int MOST_OPERATIONS = 6;
  private static final int LONGEST_STEP = 300;
  private static final int LONGEST_VALUE = 60;
  private static final Pattern STORED_KNOWN_ISSUE = Pattern.compile("^Known issue in (.+?): (.+)");

  /** A client's library answers these by itself. */
  private static final List<String> OF_LIBRARY = List.of("discover", "view", "alive");

  /** With locks and elections, it matters which client succeeded, and no node need take part. */
  private static final List<String> OF_HOLDER =
      List.of("acquire", "release", "campaign", "lead", "resign");

  private record Step(long nanos, String text) {}

  /**
   * None if the run has no violation, or if its files are unreadable or not yet written.
   *
   * @param text the finding's text, which ends with the reason of its violation
   */
  public static FindingSteps of(RunFiles files, String text) {
    try {
      JsonNode violation =
          violation(JSON.readTree(Files.readAllBytes(files.verdict())), text).orElse(null);
      if (violation == null) {
        return NONE;
      }
      List<Entry> history = ReadHistory.unchecked(History.read(files.history()).entries());
      Set<Long> lines =
          violation
              .path("evidence")
              .valueStream()
              .map(line -> line.path("index").asLong(-1))
              .collect(Collectors.toSet());
      List<Entry> evidence = history.stream().filter(it -> lines.contains(it.index())).toList();
      var suspects =
          new Suspects(
              violation.path("name").asString(""), evidence, brokenLine(violation), history);
      List<Remark> remarks = new ArrayList<>(CircumstanceFinder.around(suspects, history));
      new LikeliestCause(suspects, history).find().ifPresent(remarks::add);
      knownIssue(violation).ifPresent(remarks::add);
      return of(remarks, evidence);
    } catch (IOException | JacksonException | HistoryException _) {
      return NONE;
    }
  }

  private static long brokenLine(JsonNode violation) {
    return violation
        .path("known")
        .valueStream()
        .filter(it -> it.path("broken").asBoolean(false))
        .mapToLong(it -> it.path("index").asLong(-1))
        .max()
        .orElse(-1);
  }

  /** A verdict stored before 2.0 has it only as a line of the story. */
  static Optional<Remark.KnownIssue> knownIssue(JsonNode violation) {
    if (violation.has("knownIssue")) {
      return Optional.of(JSON.treeToValue(violation.get("knownIssue"), Remark.KnownIssue.class));
    }
    return violation
        .path("story")
        .valueStream()
        .flatMap(line -> STORED_KNOWN_ISSUE.matcher(line.asString("")).results())
        .map(found -> new Remark.KnownIssue(found.group(1), found.group(2)))
        .findFirst();
  }

  /** The violated guarantee that gives the text its reason, or else the first one. */
  private static Optional<JsonNode> violation(JsonNode verdict, String text) {
    return verdict
        .path("guarantees")
        .valueStream()
        .filter(each -> each.path("verdict").asString("").equals("invalid"))
        .min(Comparator.comparing(each -> !text.endsWith(each.path("reason").asString(""))));
  }

  static FindingSteps of(List<? extends Remark> remarks, List<Entry> evidence) {
    List<Step> all = new ArrayList<>();
    List<String> notes = new ArrayList<>();
    String lead = "";
    for (Remark remark : remarks) {
      switch (remark) {
        case Circumstance.Fault(String what, long from, long to, _) ->
            all.add(new Step(from, what + (to > from ? ", until " + Wording.at(to) : "")));
        case Circumstance.LeaderChange it -> all.add(new Step(it.nanos(), it.what()));
        case Circumstance.Step it -> all.add(new Step(it.nanos(), it.what()));
        case Circumstance.Crash(String what, long nanos, List<String> first) ->
            all.add(new Step(nanos, what + "; restarted first: " + String.join(", ", first)));
        case Circumstance.Unsynced _, Remark.KnownIssue _ -> notes.add(remark.sentence());
        case Circumstance.Lead it -> lead = it.sentence();
        case Circumstance.Stretch _, Remark.Note _ -> {}
      }
    }
    List<Entry> ofClients = evidence.stream().filter(Events::isOfOperation).toList();
    ShortenedList<Operation> operations =
        ShortenedList.of(RunHistory.paired(ofClients), MOST_OPERATIONS);
    operations.first().forEach(each -> all.add(step(each)));
    operations.last().forEach(each -> all.add(step(each)));
    all.sort(Comparator.comparingLong(Step::nanos));
    // A line that replaces a single step saves nothing.
    ShortenedList<Step> shown =
        ShortenedList.of(all, all.size() == MOST_STEPS + 1 ? all.size() : MOST_STEPS);
    List<String> lines = new ArrayList<>(worded(shown.first()));
    if (shown.left() > 0) {
      lines.add("… " + Wording.count(shown.left(), "further step") + "; see the run's report.");
    }
    lines.addAll(worded(shown.last()));
    return new FindingSteps(lead, List.copyOf(lines), List.copyOf(notes));
  }

  private static List<String> worded(List<Step> steps) {
    return steps.stream()
        .map(it -> "At " + Wording.at(it.nanos) + ": " + Wording.cut(it.text, LONGEST_STEP) + ".")
        .toList();
  }

  /** Whether a grant has no token or epoch, which is all that it could add to its request. */
  private static boolean lacksToken(Operation grant) {
    Entry end = grant.completion();
    return end != null && Events.fields(end).containsValue(Nil.NIL);
  }

  private static Step step(Operation operation) {
    String f = operation.invocation().f();
    String client = operation.invocation().actor().name();
    String asked = "“" + Wording.cut(Wording.asked(operation.invocation()), LONGEST_VALUE) + "”";
    String node =
        OF_LIBRARY.contains(f) ? client : Objects.toString(operation.node(), "the cluster");
    String answer = Wording.cut(operation.answer(), LONGEST_VALUE);
    long end = operation.end(operation.start());
    if (operation.outcome() == EntryType.OK && LockStates.WORK.contains(f)) {
      String key = Objects.toString(operation.invocation().key(), "");
      return new Step(end, client + " confirmed its hold with “" + ("alive " + key).strip() + "”");
    }
    if (operation.outcome() == EntryType.OK && OF_HOLDER.contains(f)) {
      boolean bare = answer.isEmpty() || (LockStates.GRANTS.contains(f) && lacksToken(operation));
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
