package dev.assay.report.suite;

import dev.assay.checker.run.Joins;
import dev.assay.checker.verdict.Words;
import dev.assay.history.fault.ActionNames;
import dev.assay.history.fault.FaultKind;
import dev.assay.report.suite.SearchSummary.Point;
import dev.assay.report.suite.SearchSummary.Reached;
import dev.assay.report.text.Wording;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What a search has and has not reached, and what the user can change to reach the rest.
 *
 * @param anyFinished if no trial has, the counts say nothing about the server or its description
 */
record ReachedRows(Reached reached, List<Point> points, boolean anyFinished) {
  private static final int NAMED_ASSERTIONS = 8;
  private static final int LARGE_CLUSTER = 5;

  /** How much of something was reached. */
  enum Extent {
    ALL,
    SOME,
    NONE
  }

  /**
   * One line of the table.
   *
   * @param advice what to change; empty if there is no need
   * @param details further sentences, which only the page has room for
   */
  record Row(String what, Extent extent, String result, String advice, List<String> details) {
    private static Row counted(String what, long count, String advice, String... details) {
      return count > 0
          ? new Row(what, Extent.ALL, Wording.count(count), "", List.of(details))
          : new Row(what, Extent.NONE, "none", advice, List.of(details));
    }
  }

  List<Row> all() {
    if (!anyFinished) {
      return Stream.concat(Stream.of(Row.counted("Trials finished", 0, "")), stopped()).toList();
    }
    if (reached.trustsServer()) {
      return Stream.of(
              situations(), Stream.of(operations(), restarts()), assertions(), faults(), stopped())
          .flatMap(rows -> rows)
          .toList();
    }
    return Stream.of(
            situations(),
            Stream.of(operations(), elections(), restarts(), snapshots()),
            loads(),
            Stream.of(memberships()),
            actions(),
            Stream.of(crashPoints()),
            assertions(),
            clusterSizes(),
            faults(),
            stopped())
        .flatMap(rows -> rows)
        .toList();
  }

  private Stream<Row> workloads() {
    return missing("Workloads not reached", reached.unreachedWorkloads(), goOn(), List.of());
  }

  /** What makes the search run further trials. */
  private String goOn() {
    return switch (reached.end()) {
      case TIME -> "Raise --time-budget, or continue with --resume.";
      case MAX_FINDINGS -> "Raise --max-findings, or fix or waive the findings.";
      case OBSTACLE -> "Remove the obstacle that has ended the search.";
    };
  }

  /** Advises those of these kinds that are possible, or else says why the first is not. */
  private String add(FaultKind... kinds) {
    List<String> possible =
        Stream.of(kinds)
            .map(FaultKind::word)
            .filter(kind -> !reached.unavailableKinds().containsKey(kind))
            .toList();
    return possible.isEmpty()
        ? impossible(kinds[0].word())
        : "Add " + String.join(" or ", possible) + " to --faults.";
  }

  private String impossible(String kind) {
    String needs = FaultKind.of(kind).map(this::needs).orElse("");
    return (sentence(reached.unavailableKinds().getOrDefault(kind, "")) + " " + needs).strip();
  }

  private boolean removesNodes() {
    return allowed().anyMatch(kind -> kind.effect() == FaultKind.Effect.STOPS || kind.cutsPeers());
  }

  private String addRemoval() {
    return add(FaultKind.KILL, FaultKind.PAUSE, FaultKind.PARTITION);
  }

  /** One line for each row, and an indented one for its advice. */
  List<String> lines() {
    return lines(all());
  }

  /** Only the lines on the server's coverage assertions. */
  List<String> assertionLines() {
    return lines(assertions().toList());
  }

  private static List<String> lines(List<Row> rows) {
    int width = rows.stream().mapToInt(row -> row.what.length()).max().orElse(0) + 2;
    List<String> lines = new ArrayList<>();
    for (Row row : rows) {
      lines.add(row.what + " ".repeat(width - row.what.length()) + row.result);
      if (!row.advice.isEmpty()) {
        lines.add(" ".repeat(width) + row.advice);
      } else if (row.extent == Extent.NONE && !row.details.isEmpty()) {
        lines.add(" ".repeat(width) + "The reasons are in explore.html.");
      }
    }
    return lines;
  }

  private Activity activity() {
    return reached.activity();
  }

  private Stream<FaultKind> allowed() {
    return reached.allowedKinds().stream().flatMap(kind -> FaultKind.of(kind).stream());
  }

  private Stream<Row> stopped() {
    SearchSummary.Stopped stopped = reached.stopped();
    if (stopped.trials() == 0) {
      return Stream.empty();
    }
    List<String> kinds = List.copyOf(stopped.activity().proven().keySet());
    String result = stopped.text() + (kinds.isEmpty() ? "" : " (" + String.join(", ", kinds) + ")");
    return Stream.of(
        new Row(
            "Not checked", Extent.NONE, result, anyFinished ? "" : stopped.advice(), List.of()));
  }

  private Stream<Row> situations() {
    return Stream.concat(
        workloads(),
        SituationRow.byJob(reached.situations()).entrySet().stream()
            .map(it -> situations(it.getKey(), it.getValue())));
  }

  private Row situations(String job, List<SituationRow> all) {
    long count = all.stream().filter(it -> it.count() > 0).count();
    List<SituationRow> lacking =
        all.stream().filter(it -> it.required() && it.count() == 0).toList();
    String result =
        Wording.share(count, all.size())
            + (lacking.isEmpty() ? "" : "; missing " + Wording.count(lacking.size()) + " required");
    boolean untried = all.stream().anyMatch(it -> it.count() == 0 && it.missed().isEmpty());
    Extent extent = count == all.size() ? Extent.ALL : count > 0 ? Extent.SOME : Extent.NONE;
    String advice =
        lacking.stream()
            .filter(it -> !it.missed().isEmpty())
            .map(it -> it.text() + ": " + it.missed())
            .findFirst()
            .orElse(untried ? goOn() : "");
    return new Row("Situations of " + job, extent, result, advice, List.of());
  }

  private Row operations() {
    long count = activity().acknowledged();
    boolean clientWorks = reached.stopped().activity().acknowledged() > 0;
    return count == 0
        ? Row.counted(
            "Operations",
            0,
            clientWorks ? goOn() : "Check the server and its client with assay try.")
        : new Row("Operations", Extent.ALL, Wording.count(count) + " acknowledged", "", List.of());
  }

  private Row elections() {
    String advice =
        reached.reportsLeader()
            ? goOn()
            : "If the nodes elect a leader, report it with the hook leader or the client's answer"
                + " to leads.";
    return Row.counted("Elections", activity().elections(), removesNodes() ? advice : addRemoval());
  }

  private Row restarts() {
    boolean possible = allowed().anyMatch(kind -> kind.has(FaultKind.Trait.RESTARTS));
    return Row.counted("Restarts", activity().restarts(), possible ? goOn() : add(FaultKind.KILL));
  }

  private Row snapshots() {
    String what = "Snapshots installed";
    String method =
        "Assay counts the snapshots that a node installs from another node: by snapshots_installed"
            + " in its state, by the description's snapshot-log, or else by log lines such as"
            + " “installed snapshot”.";
    return activity().snapshotsInstalled() > 0
        ? Row.counted(what, activity().snapshotsInstalled(), "", method)
        : new Row(
            what,
            Extent.NONE,
            "none recognised in the logs",
            snapshotAdvice(),
            List.of(method + " If the server has none of these, its snapshots are not counted."));
  }

  private String snapshotAdvice() {
    if (activity().clusterSizes().equals(List.of(1))) {
      return "A node installs a snapshot from another node, and the trials had only one.";
    }
    if (!removesNodes()) {
      return addRemoval();
    }
    return reached.end() != SearchSummary.End.TIME
        ? goOn()
        : "Make the server compact its log after about 100 writes, with --set or in the"
            + " description's command or files. If it does install snapshots, name their log"
            + " line with snapshot-log, or report snapshots_installed in its state.";
  }

  /** What the search has tried to make a node need a snapshot, and what came of it. */
  private Stream<Row> loads() {
    return activity().snapshotsByLoad().entrySet().stream()
        .map(each ->
            new Row(
                "Ballast",
                each.getValue() > 0 ? Extent.ALL : Extent.SOME,
                "%s while a node was away: %s installed"
                    .formatted(each.getKey(), Wording.count(each.getValue(), "snapshot")),
                "",
                List.of()));
  }

  private Row memberships() {
    String kind = FaultKind.MEMBERSHIP.word();
    String advice;
    if (!reached.allowedKinds().contains(kind)) {
      advice = add(FaultKind.MEMBERSHIP);
    } else {
      advice = activity().unproven().containsKey(kind) ? seeProof(kind) : goOn();
    }
    Row row = Row.counted("Membership changes", activity().membershipChanges(), advice);
    // Other faults delay some joins too.
    return 2 * activity().lateJoins() <= activity().membershipChanges()
        ? row
        : new Row(
            row.what,
            row.extent,
            "%s; in %s, the join first failed for %d s"
                .formatted(
                    row.result, Wording.count(activity().lateJoins()), Joins.FALLBACK.toSeconds()),
            "If the server adds only a running node, give the hook join after-start: true.",
            List.of());
  }

  /** A row for each allowed maintenance action. */
  private Stream<Row> actions() {
    List<String> kinds = ActionNames.among(reached.allowedKinds());
    return kinds.isEmpty()
        ? Stream.of(Row.counted("Actions", 0, add(FaultKind.ACTION)))
        : kinds.stream().map(this::action);
  }

  private Row action(String kind) {
    String what = "Action " + ActionNames.name(kind);
    long done = activity().proven().getOrDefault(kind, 0L);
    long failed = activity().unproven().getOrDefault(kind, 0L);
    String others = failed == 0 ? "" : "; " + Wording.count(failed) + " failed or were refused";
    if (done > 0) {
      return new Row(what, Extent.ALL, Wording.count(done) + " succeeded" + others, "", List.of());
    }
    String advice = failed == 0 ? goOn() : "A run with --faults " + kind + " reports why it fails.";
    return new Row(what, Extent.NONE, "never succeeded" + others, advice, List.of());
  }

  private Row crashPoints() {
    String what = "Crash points";
    if (points.isEmpty()) {
      String advice = reached.excludesCrashes() ? add(FaultKind.KILL) : goOn();
      boolean none = reached.unavailableKinds().containsKey(Reached.CRASH_POINTS);
      return Row.counted(what, 0, none ? impossible(Reached.CRASH_POINTS) : advice);
    }
    long hit = points.stream().filter(Point::hit).count();
    Extent extent = hit == points.size() ? Extent.ALL : hit > 0 ? Extent.SOME : Extent.NONE;
    String result = Wording.share(hit, points.size()) + " tested";
    return new Row(what, extent, result, extent == Extent.ALL ? "" : goOn(), List.of());
  }

  private Stream<Row> assertions() {
    String advice = goOn() + " Some may need other faults or workloads.";
    return Stream.concat(
        assertions("Assertions reached", true, ""),
        assertions("Assertions not reached", false, advice));
  }

  /** The result names the first few, and the details name all. */
  private Stream<Row> assertions(String what, boolean wereReached, String advice) {
    List<String> messages =
        activity().assertions().entrySet().stream()
            .filter(each -> each.getValue() == wereReached)
            .map(each -> "“" + each.getKey() + "”")
            .toList();
    if (messages.isEmpty()) {
      return Stream.empty();
    }
    boolean many = messages.size() > NAMED_ASSERTIONS;
    String result =
        "%s of %s: %s%s"
            .formatted(
                Wording.count(messages.size()),
                Wording.count(activity().assertions().size()),
                messages.stream().limit(NAMED_ASSERTIONS).collect(Collectors.joining(", ")),
                many ? ", …" : "");
    Extent extent = wereReached ? Extent.ALL : Extent.NONE;
    return Stream.of(new Row(what, extent, result, advice, many ? messages : List.of()));
  }

  private Stream<Row> clusterSizes() {
    List<Integer> sizes = activity().clusterSizes();
    if (sizes.isEmpty()) {
      return Stream.empty();
    }
    boolean large = sizes.getLast() >= LARGE_CLUSTER;
    String result =
        Words.list(sizes.stream().map(String::valueOf).toList())
            + (sizes.getLast() == 1 ? " node" : " nodes");
    String advice = large ? "" : "Some bugs need two nodes to fail at once: pass --nodes 5.";
    return Stream.of(
        new Row("Cluster sizes", large ? Extent.ALL : Extent.SOME, result, advice, List.of()));
  }

  private Stream<Row> faults() {
    Map<String, Long> proven = activity().proven();
    List<String> unproven =
        Stream.concat(activity().unproven().keySet().stream(), reached.omittedKinds().stream())
            .filter(kind -> !proven.containsKey(kind) && !ActionNames.isAction(kind))
            .distinct()
            .sorted()
            .toList();
    String proof = unproven.isEmpty() ? "" : seeProof(unproven.getFirst());
    List<String> impossible = new ArrayList<>(reached.unavailableKinds().keySet());
    // These have a row of their own.
    impossible.remove(FaultKind.ACTION.word());
    return Stream.of(
            Stream.of(proven()),
            missing("Faults never proven", unproven, proof, givenUp()),
            missing("Faults not selected", unselected(), "Add them to --faults.", List.of()),
            missing("Faults not possible", impossible, "", reasons(impossible)))
        .flatMap(rows -> rows);
  }

  private Row proven() {
    Map<String, Long> proven = activity().provenFaults();
    String what = "Faults proven";
    if (proven.isEmpty()) {
      return Row.counted(what, 0, "");
    }
    long faults = proven.values().stream().mapToLong(Long::longValue).sum();
    String kinds =
        proven.entrySet().stream()
            .map(each -> each.getKey() + " " + Wording.count(each.getValue()))
            .collect(Collectors.joining(", "));
    String result = Wording.count(faults) + ", of " + Wording.count(proven.size(), "kind");
    return new Row(what, Extent.ALL, result, "", List.of(kinds));
  }

  private static Stream<Row> missing(
      String what, Collection<String> kinds, String advice, List<String> details) {
    return kinds.isEmpty()
        ? Stream.empty()
        : Stream.of(new Row(what, Extent.NONE, String.join(", ", kinds), advice, details));
  }

  private static String seeProof(String kind) {
    return "A run with --faults " + kind + " reports why its probe saw no effect.";
  }

  private List<String> givenUp() {
    return reached.omittedKinds().isEmpty()
        ? List.of()
        : List.of("The search stopped injecting " + Words.list(reached.omittedKinds()) + ".");
  }

  /** The kinds that {@code --faults all} would add, as far as they are possible. */
  private List<String> unselected() {
    return Arrays.stream(FaultKind.values())
        .filter(kind -> !kind.has(FaultKind.Trait.NAMED_ONLY) && kind != FaultKind.ACTION)
        .map(FaultKind::word)
        .filter(kind -> !reached.allowedKinds().contains(kind))
        .filter(kind -> !reached.unavailableKinds().containsKey(kind))
        .filter(kind -> !activity().proven().containsKey(kind))
        .sorted()
        .toList();
  }

  /** One entry for each reason, with the kinds that it rules out. */
  private List<String> reasons(List<String> impossible) {
    Map<String, List<String>> kinds = new TreeMap<>();
    impossible.forEach(
        kind -> kinds.computeIfAbsent(impossible(kind), _ -> new ArrayList<>()).add(kind));
    return kinds.entrySet().stream()
        .map(each -> String.join(", ", each.getValue()) + ": " + each.getKey())
        .sorted()
        .toList();
  }

  /** What a description must have for a kind of fault; empty if it needs nothing. */
  private String needs(FaultKind kind) {
    return switch (kind) {
      case MEMBERSHIP -> "A description needs the hooks members, leave and join.";
      case ACTION -> "A description names them, such as a compaction, with the key actions.";
      case BIT_FLIP, TRUNCATE -> "A description needs the claim checked-files.";
      default ->
          kind.hitsLeader() && !reached.reportsLeader()
              ? "A description needs the hook leader, or a client that answers leads."
              : "";
    };
  }

  private static String sentence(String clause) {
    return Words.sentence(clause.replaceFirst("\\.$", ""));
  }
}
