package dev.assay.report.drawing;

import dev.assay.checker.history.Actor;
import dev.assay.checker.history.Entry;
import dev.assay.checker.history.EntryType;
import dev.assay.checker.verdict.KnownThen;
import dev.assay.report.history.EventWords;
import dev.assay.report.history.FaultEpisode;
import dev.assay.report.history.Interval;
import dev.assay.report.history.NodeStory;
import dev.assay.report.history.Operation;
import dev.assay.report.history.PlainWords;
import dev.assay.report.history.RunHistory;
import dev.assay.report.text.Html;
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

  private final List<Operation> operations = new ArrayList<>();
  private final int omittedOperations;
  private final List<KnownThen> known;
  private final Operation culprit;
  private final List<NodeStory> nodes;
  private final Names names;
  private final long runEnd;
  private final long last;
  private final List<FaultEpisode> faults;
  private final int omittedFaults;

  /** {@code all} is the counterexample in the order of time, and must not be empty. */
  public ViolationPicture(
      List<Operation> all,
      List<KnownThen> known,
      RunHistory history,
      List<NodeStory> nodes,
      Names names) {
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
    List<FaultEpisode> around = around(history.faults());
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

  public void write(Html html) {
    ElasticAxis axis = axis();
    html.open("figure", "class", "picture", "style", axis.variables(span(culprit))).open("ol");
    nodes.forEach(node -> node(html, node, axis));
    for (FaultEpisode fault : faults) {
      Interval time = fault.asked(runEnd);
      String text = fault.label() + (fault.targets().isEmpty() ? "" : " of " + fault.targets());
      row(html, "fault", Wording.at(time.from()), "#fault=" + fault.id());
      html.text(
          text + (fault.proven() ? "" : " (not proven)") + ", until " + Wording.at(time.to()));
      track(html);
      axis.bar(html, fault.proven() ? "fault" : "hatched", time);
      html.close(2);
    }
    operations.forEach(operation -> operation(html, operation, axis));
    html.close().leaf("figcaption", caption()).close();
  }

  private ElasticAxis axis() {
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

  private static void node(Html html, NodeStory node, ElasticAxis axis) {
    List<Interval> reigns =
        axis.visible(node.reigns().stream().map(it -> new Interval(it.from(), it.to())));
    List<Interval> downs =
        axis.visible(node.downs().stream().map(it -> new Interval(it.from(), it.to())));
    if (reigns.isEmpty() && downs.isEmpty()) {
      return;
    }
    String text =
        Stream.of(periods("claims to lead", reigns), periods("is down", downs))
            .filter(it -> !it.isEmpty())
            .collect(Collectors.joining(", and "));
    html.open("li", "class", "node").leaf("span", "", "class", "when");
    html.open("span", "class", "what").text(node.name() + " " + text);
    track(html);
    reigns.forEach(it -> axis.bar(html, "leader", it));
    downs.forEach(it -> axis.bar(html, "down", it));
    html.close(2);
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

  private static void row(Html html, String style, String when, String link) {
    html.open("li", "class", style).leaf("a", when, "class", "when", "href", link);
    html.open("span", "class", "what");
  }

  /** Ends the row's sentence. */
  private static void track(Html html) {
    html.close().open("span", "class", "track", "aria-hidden", "true");
  }

  private void operation(Html html, Operation operation, ElasticAxis axis) {
    Entry first = operation.invocation();
    boolean wrong = operation.equals(culprit);
    row(
        html,
        wrong ? "operation culprit" : "operation",
        Wording.at(operation.start()),
        "#op=" + first.index());
    sentence(html, operation);
    for (KnownThen each : operation.known(known)) {
      String note = Wording.cut(each.text(), LONGEST_NOTE);
      html.text(" ")
          .leaf(
              "span",
              each.broken() ? "✕ " + note : note,
              "class",
              each.broken() ? "known broken" : "known");
    }
    track(html);
    // It may have taken effect at any later time.
    boolean open = operation.outcome() == EntryType.INFO;
    String style =
        switch (operation.outcome()) {
          case OK -> "ok";
          case FAIL -> "fail";
          case INFO, INVOKE -> "info";
          case EVENT -> "marked";
        };
    axis.bar(
        html,
        wrong && !open ? "flagged" : style,
        open ? new Interval(operation.start(), Long.MAX_VALUE) : span(operation));
    html.close(2);
  }

  private void sentence(Html html, Operation operation) {
    Entry first = operation.invocation();
    String who = first.actor() instanceof Actor.Nemesis ? "Assay" : names.of(first.actor());
    String asked = Wording.cut(Wording.asked(first), LONGEST_VALUE);
    if (operation.outcome() == EntryType.EVENT) {
      boolean own = first.actor() instanceof Actor.Client;
      html.text(who + ": " + (own ? asked : Wording.cut(EventWords.of(first), LONGEST_NOTE)));
      return;
    }
    String answer = Wording.cut(answer(operation), LONGEST_VALUE);
    String node = Objects.toString(operation.node(), "");
    html.text(who + (node.isEmpty() ? "" : " on " + node) + ": ").value(asked);
    html.text(
        switch (operation.outcome()) {
          case OK -> answer.isEmpty() ? " was acknowledged" : " returned ";
          case FAIL -> " failed ";
          default -> " has an unknown outcome ";
        });
    if (!answer.isEmpty()) {
      html.value(operation.outcome() == EntryType.OK ? answer : "(" + answer + ")");
    }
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

  private String caption() {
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
