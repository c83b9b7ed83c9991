package dev.assay.report.suite;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import dev.assay.checker.assertion.Assertion;
import dev.assay.checker.history.Actor;
import dev.assay.checker.history.Entry;
import dev.assay.checker.history.EntryType;
import dev.assay.checker.history.Events;
import dev.assay.checker.run.Joins;
import dev.assay.checker.run.RecordedFault;
import dev.assay.checker.run.StretchPace;
import dev.assay.core.run.RunFiles;
import dev.assay.history.fault.ActionNames;
import dev.assay.history.fault.FaultKind;
import dev.assay.report.history.SnapshotInstalls;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What one run or many have reached. It is part of a search's journal and of {@code explore.json},
 * so components are never renamed.
 *
 * @param elections those after the first leader was found
 * @param restarts the starts of nodes that had run before
 * @param snapshotsInstalled as {@link SnapshotInstalls} counts them
 * @param membershipChanges the proven {@code membership} faults
 * @param acknowledged the operations with the outcome {@code ok}
 * @param proven the number of faults that a probe showed to be in effect, by kind
 * @param unproven the number of the other faults, by kind
 * @param clusterSizes the distinct numbers of nodes, in ascending order
 * @param assertions whether each coverage assertion of the server was reached, by its message
 * @param snapshotsByLoad the installations in the trials that had a ballast, by its description
 * @param lateJoins as {@link Joins#late} counts them
 */
public record Activity(
    long elections,
    long restarts,
    long snapshotsInstalled,
    long membershipChanges,
    long acknowledged,
    Map<String, Long> proven,
    Map<String, Long> unproven,
    List<Integer> clusterSizes,
    @JsonInclude(JsonInclude.Include.NON_EMPTY) Map<String, Boolean> assertions,
    @JsonInclude(JsonInclude.Include.NON_EMPTY) Map<String, Long> snapshotsByLoad,
    @JsonInclude(JsonInclude.Include.NON_DEFAULT) @JsonSetter(nulls = Nulls.AS_EMPTY)
        long lateJoins) {
  private static final int MOST_ASSERTIONS = 20_000;

  public static final Activity NONE = new Activity(0, 0, 0, 0, 0, Map.of(), Map.of(), List.of());

  public Activity {
    proven = Collections.unmodifiableMap(new TreeMap<>(proven));
    unproven = Collections.unmodifiableMap(new TreeMap<>(unproven));
    clusterSizes = clusterSizes.stream().distinct().sorted().toList();
    // Older journals lack it.
    assertions =
        Collections.unmodifiableMap(
            new TreeMap<>(Objects.requireNonNullElse(assertions, Map.<String, Boolean>of())));
    snapshotsByLoad =
        Collections.unmodifiableMap(
            new TreeMap<>(Objects.requireNonNullElse(snapshotsByLoad, Map.<String, Long>of())));
  }

  /** The activity of a server without coverage assertions. */
  public Activity(
      long elections,
      long restarts,
      long snapshotsInstalled,
      long membershipChanges,
      long acknowledged,
      Map<String, Long> proven,
      Map<String, Long> unproven,
      List<Integer> clusterSizes) {
    this(
        elections,
        restarts,
        snapshotsInstalled,
        membershipChanges,
        acknowledged,
        proven,
        unproven,
        clusterSizes,
        Map.of(),
        Map.of(),
        0);
  }

  /**
   * Reads the history and the nodes' logs once. The history of a crash state begins with that of
   * the recorded run, so only its last crash and the part after that count.
   */
  public static Activity of(RunFiles files, List<Entry> history) {
    long crash = Events.crashes(history).stream().mapToLong(Entry::index).max().orElse(-1);
    Map<String, Long> proven = new TreeMap<>();
    Map<String, Long> unproven = new TreeMap<>();
    long memberships = 0;
    for (RecordedFault fault : RecordedFault.all(history)) {
      String kind = fault.asked().f();
      if (fault.asked().index() > crash) {
        (fault.isProven() ? proven : unproven).merge(kind, 1L, Long::sum);
        boolean membership = FaultKind.of(kind).filter(FaultKind.MEMBERSHIP::equals).isPresent();
        memberships += membership && fault.isProven() ? 1 : 0;
      }
    }
    Events.crashes(history).stream()
        .filter(each -> each.index() == crash)
        .forEach(each -> proven.merge("" + Events.fields(each).get("kind"), 1L, Long::sum));
    List<String> nodes = Events.texts(Events.run(history), "nodes");
    return new Activity(
        elections(history, crash),
        restarts(history, crash),
        SnapshotInstalls.in(files, history),
        memberships,
        history.stream().filter(each -> isAcknowledged(each) && each.index() > crash).count(),
        proven,
        unproven,
        nodes.isEmpty() ? List.of() : List.of(nodes.size()),
        coverage(history),
        Map.of(),
        memberships == 0 ? 0 : Joins.in(history).late());
  }

  private static Map<String, Boolean> coverage(List<Entry> history) {
    return Assertion.in(history).stream()
        .filter(Assertion::isCoverage)
        .collect(Collectors.toMap(Assertion::message, Assertion::passed, Boolean::logicalOr));
  }

  private static boolean isAcknowledged(Entry line) {
    return line.type() == EntryType.OK && Events.isOfOperation(line);
  }

  private static long elections(List<Entry> history, long crash) {
    long leaders =
        Events.of(history, Events.LEADER).skip(1).filter(each -> each.index() > crash).count();
    return StretchPace.of(history)
        .map(StretchPace::elections)
        .filter(count -> count >= 0 && crash < 0)
        .orElse(leaders);
  }

  private static long restarts(List<Entry> history, long crash) {
    Set<Actor> started = new HashSet<>();
    long restarts = 0;
    for (Entry start : Events.of(history, Events.STARTED).toList()) {
      boolean ranBefore = !started.add(start.actor()) || crash >= 0;
      restarts += ranBefore && start.index() > crash ? 1 : 0;
    }
    return restarts;
  }

  /** The proven faults by kind, without the maintenance actions. */
  public Map<String, Long> provenFaults() {
    Map<String, Long> faults = new TreeMap<>(proven);
    faults.keySet().removeIf(ActionNames::isAction);
    return faults;
  }

  /** Without the assertions that add nothing to the {@code known} ones. */
  public Activity withNewAssertions(Activity known) {
    Map<String, Boolean> news = new TreeMap<>(assertions);
    news.entrySet()
        .removeIf(each ->
            known.assertions.containsKey(each.getKey())
                && (known.assertions.get(each.getKey()) || !each.getValue()));
    return new Activity(
        elections,
        restarts,
        snapshotsInstalled,
        membershipChanges,
        acknowledged,
        proven,
        unproven,
        clusterSizes,
        news,
        snapshotsByLoad,
        lateJoins);
  }

  /** The activity of a trial with this load. */
  public Activity under(String load) {
    return plus(
        new Activity(
            0,
            0,
            0,
            0,
            0,
            Map.of(),
            Map.of(),
            List.of(),
            Map.of(),
            Map.of(load, snapshotsInstalled),
            0));
  }

  public Activity plus(Activity other) {
    Map<String, Boolean> all = new TreeMap<>(assertions);
    other.assertions.forEach((message, reached) -> {
      if (all.size() < MOST_ASSERTIONS || all.containsKey(message)) {
        all.merge(message, reached, Boolean::logicalOr);
      }
    });
    return new Activity(
        elections + other.elections,
        restarts + other.restarts,
        snapshotsInstalled + other.snapshotsInstalled,
        membershipChanges + other.membershipChanges,
        acknowledged + other.acknowledged,
        sum(proven, other.proven),
        sum(unproven, other.unproven),
        Stream.concat(clusterSizes.stream(), other.clusterSizes.stream()).toList(),
        all,
        sum(snapshotsByLoad, other.snapshotsByLoad),
        lateJoins + other.lateJoins);
  }

  private static Map<String, Long> sum(Map<String, Long> some, Map<String, Long> others) {
    Map<String, Long> all = new TreeMap<>(some);
    others.forEach((kind, count) -> all.merge(kind, count, Long::sum));
    return all;
  }
}
