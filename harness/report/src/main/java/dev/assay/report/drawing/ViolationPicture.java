package dev.assay.report.drawing;

import dev.assay.checker.history.Actor;
import dev.assay.checker.history.Entry;
import dev.assay.checker.history.EntryType;
import dev.assay.checker.run.Suspects;
import dev.assay.checker.verdict.KnownThen;
import dev.assay.report.history.EventWords;
import dev.assay.report.history.FaultEpisode;
import dev.assay.report.history.Interval;
import dev.assay.report.history.NodeStory;
import dev.assay.report.history.Operation;
import dev.assay.report.history.PlainWords;
import dev.assay.report.history.RunHistory;
import dev.assay.report.text.Names;
import dev.assay.report.text.ShortenedList;
import dev.assay.report.text.Wording;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The one picture of a violation: who claimed to lead, the faults, and the counterexample's
 * operations. Each row is a sentence beside a bar, so it fits any screen and needs no table.
 */
public final class ViolationPicture {
  private static final int MOST_OPERATIONS = 12;
  private static final int MOST_FAULTS = 6;
  private static final int MOST_CHANGES = 8;
  private static final int LONGEST_VALUE = 70;
  private static final int LONGEST_NOTE = 200;

  /** A fault that ended earlier than this before the counterexample is not shown. */
  private static final long RECENT_NANOS = 10_000_000_000L;

  final List<Operation> operations = new ArrayList<>();
  private final int omittedOperations;
  final List<KnownThen> known;
  final Operation culprit;
  private final List<NodeStory> nodes;
  private final Names names;
  final long runEnd;
  private final long last;
  final List<FaultEpisode> faults;
  private final int omittedFaults;

  /** {@code all} is the counterexample in the order of time, and must not be empty. */
  public ViolationPicture(
      List<Operation> all,
      List<KnownThen> known,
      RunHistory history,
      List<NodeStory> nodes,
      Names names,
      Suspects suspects) {
    this.known = known;
    this.nodes = nodes;
    this.names = names;
    runEnd = history.end();
    culprit = PlainWords.culprit(all, known).orElseThrow();
    ShortenedList<Operation> some = ShortenedList.of(all, MOST_OPERATIONS);
    all.stream()
        .filter(it -> it.equals(culprit) || some.first().contains(it) || some.last().contains(it))
        .forEach(operations::add);
    omittedOperations = all.size() - operations.size();
    last = operations.stream().mapToLong(it -> span(it).to()).max().orElseThrow();
    List<FaultEpisode> around =
        around(history.faults().stream().filter(it -> suspects.includes(it.recorded())).toList());
    faults =
        around.stream()
            .sorted(Comparator.comparingLong(it -> distance(it.asked(runEnd))))
            .limit(MOST_FAULTS)
            .sorted(Comparator.comparingLong(it -> it.begin().start()))
            .toList();
    omittedFaults = around.size() - faults.size();
  }

  private static Interval span(Operation operation) {
    return new Interval(operation.start(), operation.end(operation.start()));
  }

  /** The faults during the counterexample, and those shortly before it. */
  private List<FaultEpisode> around(List<FaultEpisode> all) {
    long since = operations.getFirst().start() - RECENT_NANOS;
    return all.stream()
        .filter(it -> it.standing() != FaultEpisode.Standing.ASKED)
        .filter(it -> it.begin().start() <= last && it.asked(runEnd).to() >= since)
        .toList();
  }

  private long distance(Interval time) {
    return operations.stream()
        .map(ViolationPicture::span)
        .mapToLong(it -> Math.max(0, Math.max(time.from() - it.to(), it.from() - time.to())))
        .min()
        .orElseThrow();
  }

  /** A sentence if two nodes claimed to lead when the violation occurred. */
  public Optional<String> rivals() {
    return rivals(culprit.start()).or(() -> rivals(span(culprit).to()));
  }

  private Optional<String> rivals(long at) {
    List<NodeStory> leaders =
        nodes.stream()
            .filter(it -> it.group().isEmpty() && it.reignAt(at).isPresent())
            .sorted(Comparator.comparingLong(it -> it.reignAt(at).orElseThrow().from()))
            .toList();
    if (leaders.size() < 2) {
      return Optional.empty();
    }
    return Optional.of(
        "By its last report, %s still claimed to lead, although %s had become leader at %s."
            .formatted(
                leaders.getFirst().name(),
                leaders.getLast().name(),
                Wording.at(leaders.getLast().reignAt(at).orElseThrow().from())));
  }

  Interval culpritTime() {
    return span(culprit);
  }

  ElasticAxis axis() {
    List<Long> moments = new ArrayList<>();
    Stream.concat(
            operations.stream().map(ViolationPicture::span),
            faults.stream().map(it -> it.asked(runEnd)))
        .forEach(it -> moments.addAll(List.of(it.from(), Math.min(last, it.to()))));
    long first = moments.stream().min(Long::compare).orElseThrow();
    nodes.stream()
        .flatMap(node -> node.reigns().stream())
        .flatMap(reign -> Stream.of(reign.from(), reign.to()))
        .filter(time -> time > first && time < last)
        .sorted(Comparator.comparingLong(time -> distance(new Interval(time, time))))
        .limit(MOST_CHANGES)
        .forEach(moments::add);
    return new ElasticAxis(moments);
  }

  record NodeRow(String text, List<Interval> reigns, List<Interval> downs) {}

  /** The nodes that claim to lead or are down within the picture. */
  List<NodeRow> nodeRows(ElasticAxis axis) {
    return nodes.stream()
        .map(node -> nodeRow(node, axis))
        .filter(row -> !row.reigns().isEmpty() || !row.downs().isEmpty())
        .toList();
  }

  private static NodeRow nodeRow(NodeStory node, ElasticAxis axis) {
    List<Interval> reigns =
        axis.visible(node.reigns().stream().map(it -> new Interval(it.from(), it.to())));
    List<Interval> downs =
        axis.visible(node.downs().stream().map(it -> new Interval(it.from(), it.to())));
    String text =
        Stream.of(periods("claims to lead", reigns), periods("is down", downs))
            .filter(it -> !it.isEmpty())
            .collect(Collectors.joining(", and "));
    return new NodeRow(node.name() + " " + text, reigns, downs);
  }

  private static String periods(String verb, List<Interval> all) {
    return switch (all.size()) {
      case 0 -> "";
      case 1 ->
          "%s from %s to %s"
              .formatted(verb, Wording.at(all.getFirst().from()), Wording.at(all.getFirst().to()));
      default -> verb + " " + all.size() + " times";
    };
  }

  String note(KnownThen known) {
    return (known.broken() ? "✕ " : "") + Wording.cut(known.text(), LONGEST_NOTE);
  }

  /** The CSS class of its bar. */
  String style(Operation operation) {
    if (operation.equals(culprit) && operation.outcome() != EntryType.INFO) {
      return "flagged";
    }
    return switch (operation.outcome()) {
      case OK -> "ok";
      case FAIL -> "fail";
      case INFO, INVOKE -> "info";
      case EVENT -> "marked";
    };
  }

  /** An operation with an unknown outcome may have taken effect at any later time. */
  static Interval bar(Operation operation) {
    return operation.outcome() == EntryType.INFO
        ? new Interval(operation.start(), Long.MAX_VALUE)
        : span(operation);
  }

  /** {@code asked} and {@code answer} come from the history, and may be empty. */
  record Sentence(String who, String asked, String outcome, String answer) {}

  Sentence sentence(Operation operation) {
    Entry first = operation.invocation();
    String who = first.actor() instanceof Actor.Nemesis ? "Assay" : names.of(first.actor());
    String asked = Wording.cut(Wording.asked(first), LONGEST_VALUE);
    if (operation.outcome() == EntryType.EVENT) {
      boolean own = first.actor() instanceof Actor.Client;
      String what = own ? asked : Wording.cut(EventWords.of(first), LONGEST_NOTE);
      return new Sentence(who + ": " + what, "", "", "");
    }
    String answer = Wording.cut(answer(operation), LONGEST_VALUE);
    String node = Objects.toString(operation.node(), "");
    return new Sentence(
        who + (node.isEmpty() ? "" : " on " + node) + ": ",
        asked,
        switch (operation.outcome()) {
          case OK -> answer.isEmpty() ? " was acknowledged" : " returned ";
          case FAIL -> " failed ";
          default -> " has an unknown outcome ";
        },
        answer.isEmpty() || operation.outcome() == EntryType.OK ? answer : "(" + answer + ")");
  }

  /** A list that is too long to show is summarized by the acknowledged values that it lacks. */
  private String answer(Operation operation) {
    String answer = operation.answer();
    Entry completion = operation.completion();
    if (answer.length() <= LONGEST_VALUE
        || completion == null
        || !(completion.value() instanceof List<?> list)) {
      return answer;
    }
    String missing =
        operations.stream()
            .filter(each -> each.outcome() == EntryType.OK)
            .map(each -> each.invocation().value())
            .filter(asked ->
                (asked instanceof Number || asked instanceof String) && !list.contains(asked))
            .map(Wording::value)
            .distinct()
            .collect(Collectors.joining(", "));
    return missing.isEmpty()
        ? answer
        : Wording.count(list.size(), "element") + ", without " + missing;
  }

  String caption() {
    return "Time runs to the right, in exact order but not to scale. Select a time to see the"
        + " timeline and the logs there."
        + (omittedOperations == 0
            ? ""
            : " Not shown: " + Wording.count(omittedOperations, "operation") + ".")
        + (omittedFaults == 0
            ? ""
            : " Not shown: " + Wording.count(omittedFaults, "fault") + " farther away.");
  }
}
