package dev.assay.checker.replica;

import dev.assay.checker.Checker;
import dev.assay.checker.Limits;
import dev.assay.checker.history.Entry;
import dev.assay.checker.history.HistoryException;
import dev.assay.checker.history.Nil;
import dev.assay.checker.history.NodesAsked;
import dev.assay.checker.history.Numbered;
import dev.assay.checker.history.OperationRecord;
import dev.assay.checker.history.Operations;
import dev.assay.checker.history.Values;
import dev.assay.checker.verdict.Checks;
import dev.assay.checker.verdict.Earliest;
import dev.assay.checker.verdict.Explanation;
import dev.assay.checker.verdict.Guarantee;
import dev.assay.checker.verdict.Tally;
import dev.assay.checker.verdict.Words;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.TreeMap;

/**
 * Checks the {@code replicas-agree} guarantee on one tree of nodes. Operations:
 *
 * <ul>
 *   <li>{@code change} (value: a map with {@code op} and {@code path}). Only the {@code op} {@code
 *       delete} and the self-deleting {@code mode}s {@code container} and {@code ttl} matter, also
 *       within the {@code parts} of a compound change;
 *   <li>{@code look} (result: a map with {@code path} and, if the node exists, the stat fields);
 *   <li>{@code inspect} (result: a list of such maps, with {@code data}, for all nodes).
 * </ul>
 *
 * <p>The anomaly {@code diverged} is two states at one position. A path and {@code czxid} determine
 * {@code ctime} and {@code owner}; with {@code mzxid} they determine {@code version}, {@code mtime}
 * and {@code data}; a path and {@code pzxid} determine {@code childVersion} and the number of
 * {@code children}. An inspection also diverges if it shows an older {@code mzxid} or {@code pzxid}
 * than one that completed before it began. The anomaly {@code missing} is a node without an owner
 * that one inspection shows and a later one lacks, although no deletion can have taken effect in
 * between.
 *
 * <p>Looks may be stale, so they are compared by content, never by time. Inspections must be
 * linearizable per node. A missing node is excused by a deletion that overlaps an inspection, or by
 * one of unknown outcome at any time after its invocation. An owned node may go at any time.
 *
 * <p>The verdict is unknown if a server named by the {@code run} event or the operations was never
 * inspected, or if no node was shown twice. Time and memory are O(n log n) in the size of the
 * results; the limits are ignored.
 */
public final class ReplicaChecker implements Checker {
  static final String NAME = "replicas-agree";
  static final String DIVERGED = "diverged";
  private static final String MISSING = "missing";

  @Override
  public List<Guarantee> check(List<Entry> history, Limits limits) {
    return Checks.of(NAME, () -> evaluate(history));
  }

  private static Guarantee evaluate(List<Entry> history) {
    Tally tally = new Tally(NAME, DIVERGED, MISSING);
    Comparison comparison = new Comparison(tally);
    Deletions deletions = new Deletions();
    Map<OperationRecord, List<ShownNode>> inspections = new LinkedHashMap<>();
    List<OperationRecord> operations = Operations.ofClients(history);
    for (OperationRecord operation : operations) {
      boolean ok = operation.ok();
      switch (operation.f()) {
        case "change" -> deletions.add(operation);
        case "look" -> {
          if (ok) {
            ShownNode.ofLook(operation).ifPresent(comparison::look);
          }
        }
        case "inspect" -> {
          if (ok) {
            List<ShownNode> shown = ShownNode.ofInspection(operation);
            shown.forEach(comparison::inspection);
            inspections.put(operation, shown);
          }
        }
        default ->
            throw HistoryException.unknown(
                operation.invoke(), "the replicas workload supports change, look and inspect");
      }
    }
    comparison.compareInRealTime();
    auditInspections(inspections, deletions, tally);
    Set<String> nodes = NodesAsked.nodes(history, operations);
    nodes.removeAll(NodesAsked.nodes(List.of(), inspections.keySet()));
    tally.doubtIf(inspections.isEmpty(), "The whole tree was never read on any server.");
    tally.doubtIf(
        !nodes.isEmpty(), "The whole tree was never read on " + String.join(", ", nodes) + ".");
    tally.doubtIf(comparison.repeats == 0, "No znode was observed twice, so nothing was compared.");
    return tally.conclude(
        Map.of("inspections", (long) inspections.size(), "shownAgain", comparison.repeats),
        "The servers agree on each znode, in %d reads of the whole tree and in all other reads."
            .formatted(inspections.size()));
  }

  /** Checks each inspection, in invocation order, against the nodes known to exist by then. */
  private static void auditInspections(
      Map<OperationRecord, List<ShownNode>> inspections, Deletions deletions, Tally tally) {
    List<OperationRecord> byReturn = new ArrayList<>(inspections.keySet());
    byReturn.sort(Comparator.comparingLong(OperationRecord::returnIndex));
    Queue<OperationRecord> waiting = new ArrayDeque<>(byReturn);
    Map<ShownNode.Life, ShownNode> known = new HashMap<>();
    for (Map.Entry<OperationRecord, List<ShownNode>> inspection : inspections.entrySet()) {
      OperationRecord earlier = waiting.peek();
      while (earlier != null && earlier.returnIndex() < inspection.getKey().invokeIndex()) {
        for (ShownNode each : inspections.getOrDefault(waiting.remove(), List.of())) {
          if (each.persistent()) {
            known.merge(each.life(), each, ReplicaChecker::laterBegun);
          }
        }
        earlier = waiting.peek();
      }
      expect(known, inspection.getValue(), inspection.getKey(), deletions, tally);
    }
  }

  private static ShownNode laterBegun(ShownNode left, ShownNode right) {
    return left.by().invokeIndex() > right.by().invokeIndex() ? left : right;
  }

  private static void expect(
      Map<ShownNode.Life, ShownNode> known,
      List<ShownNode> shown,
      OperationRecord inspection,
      Deletions deletions,
      Tally tally) {
    Set<ShownNode.Life> there = new HashSet<>();
    shown.forEach(each -> there.add(each.life()));
    Iterator<ShownNode> expected = known.values().iterator();
    while (expected.hasNext()) {
      ShownNode before = expected.next();
      if (!there.contains(before.life())) {
        long from = before.by().invokeIndex();
        boolean excused = deletions.possible(before.path(), from, inspection.returnIndex());
        if (!excused) {
          tally.violation(MISSING, inspection, () -> missing(before, inspection));
        }
        // Report once. An excuse that predates this inspection also covers all later ones.
        if (!excused || deletions.possible(before.path(), from, inspection.invokeIndex())) {
          expected.remove();
        }
      }
    }
  }

  private static Explanation missing(ShownNode before, OperationRecord inspection) {
    long created = before.number("czxid");
    return Explanation.of(
            "znode %s, created at zxid %d, is missing from %s, although no client deleted it",
            before.path(), created, inspection)
        .then(
            "%s, showed %s, a persistent znode created at zxid %d.",
            before.by(), before.path(), created)
        .then("No client deleted that znode.")
        .then("However, %s, which began later, did not show %s.", inspection, before.path())
        .known(before.by(), "%s exists from now on", before.path())
        .broken(inspection, "%s is missing", before.path());
  }

  /** When nodes may have been deleted. */
  static final class Deletions {
    /** The modes of nodes that the server may delete at any time. */
    private static final Set<String> PASSING = Set.of("container", "ttl");

    /** By path and invocation index: the latest completion of that or any earlier deletion. */
    private final Map<String, NavigableMap<Long, Long>> byPath = new HashMap<>();

    /** Records a change; must be called in invocation order. */
    void add(OperationRecord change) {
      if (!change.failed()) {
        add(Values.map(change.invoke()), change);
      }
    }

    private void add(Map<?, ?> part, OperationRecord change) {
      boolean passing = PASSING.contains(String.valueOf(part.get("mode")));
      if ((passing || "delete".equals(part.get("op"))) && part.get("path") instanceof String path) {
        NavigableMap<Long, Long> deletions = byPath.computeIfAbsent(path, _ -> new TreeMap<>());
        long latest = deletions.isEmpty() ? -1 : deletions.lastEntry().getValue();
        // A self-deleting node may vanish at any time after its creation was invoked.
        long end = passing ? Long.MAX_VALUE : change.returnIndex();
        deletions.put(change.invokeIndex(), Math.max(latest, end));
      }
      if (part.get("parts") instanceof List<?> parts) {
        for (Object each : parts) {
          if (each instanceof Map<?, ?> map) {
            add(map, change);
          }
        }
      }
    }

    /** Whether a deletion may have taken effect between these indexes. */
    boolean possible(String path, long from, long to) {
      NavigableMap<Long, Long> deletions = byPath.get(path);
      Map.Entry<Long, Long> last = deletions == null ? null : deletions.lowerEntry(to);
      return last != null && last.getValue() > from;
    }
  }

  /** Compares all observations of each node, regardless of operation and time. */
  static final class Comparison {
    private static final String POSITION = " at zxid ";

    /**
     * The fields {@code equal} must match wherever the path and {@code positions} do. {@code words}
     * describes what happened at the first position.
     */
    private record Rule(String words, List<String> positions, List<String> equal) {
      static final Rule CREATION = new Rule("created", List.of("czxid"), List.of("ctime", "owner"));
      static final List<Rule> ALL =
          List.of(
              CREATION,
              new Rule("last changed", List.of("mzxid", "czxid"), List.of("version", "mtime")),
              new Rule("last changed", List.of("mzxid", "czxid"), List.of("data")),
              new Rule(
                  "children last changed", List.of("pzxid"), List.of("childVersion", "children")));
    }

    private record Identity(Rule rule, String path, List<Long> positions) {}

    private final Tally tally;
    private final Map<Identity, ShownNode> first = new HashMap<>();
    private final Map<ShownNode.Life, List<ShownNode>> inspected = new LinkedHashMap<>();

    /** The number of repeated observations of a node. */
    long repeats;

    Comparison(Tally tally) {
      this.tally = tally;
    }

    void look(ShownNode shown) {
      for (Rule rule : Rule.ALL) {
        if (shown.fields().containsKey(rule.equal.getFirst())) {
          List<Long> positions = rule.positions.stream().map(shown::number).toList();
          ShownNode before =
              Earliest.keep(
                  first, new Identity(rule, shown.path(), positions), shown, ShownNode::by);
          if (before != null) {
            repeats += rule.equals(Rule.CREATION) ? 1 : 0;
            compare(rule, before, shown);
          }
        }
      }
    }

    void inspection(ShownNode shown) {
      look(shown);
      inspected.computeIfAbsent(shown.life(), _ -> new ArrayList<>()).add(shown);
    }

    private void compare(Rule rule, ShownNode before, ShownNode shown) {
      for (String field : rule.equal) {
        if (!value(before, field).equals(value(shown, field))) {
          tally.violation(
              DIVERGED,
              Earliest.index(before.by(), shown.by()),
              () -> diverged(rule, field, before, shown));
          return;
        }
      }
    }

    private static Object value(ShownNode shown, String field) {
      return Objects.requireNonNullElse(shown.fields().get(field), Nil.NIL);
    }

    /** Checks that no inspection is older than one that completed before it began. */
    void compareInRealTime() {
      for (List<ShownNode> life : inspected.values()) {
        for (String position : List.of("mzxid", "pzxid")) {
          List<Numbered> positions =
              life.stream().map(shown -> new Numbered(shown.by(), shown.number(position))).toList();
          String path = life.getFirst().path();
          tally.requireOrder(positions, DIVERGED, (one, next) -> older(path, position, one, next));
        }
      }
    }

    private static Explanation diverged(
        Rule rule, String field, ShownNode before, ShownNode shown) {
      String position = rule.positions.getFirst();
      String state = rule.words + POSITION + before.number(position);
      String one = Words.value(value(before, field));
      String other = Words.value(value(shown, field));
      return Explanation.of(
              "two servers disagree on znode %2$s (%3$s): one shows %1$s %4$s, the other %1$s %5$s",
              field, before.path(), state, one, other)
          .then("%s, showed %s (%s) with %s %s.", before.by(), before.path(), state, field, one)
          .then(
              "However, %s, showed the same znode (%s) with %s %s, although the same zxid must mean"
                  + " the same state.",
              shown.by(), rule.words + POSITION + shown.number(position), field, other)
          .known(before.by(), "%s is %s at that zxid", field, one)
          .broken(shown.by(), "%s is %s, not %s", field, other, one);
    }

    private static Explanation older(
        String path, String position, Numbered before, Numbered later) {
      long first = before.number();
      return Explanation.of(
              "znode %s went back to an older state: its %s fell from %d to %d between two reads",
              path, position, first, later.number())
          .then("%s, showed %s with %s %d.", before.operation(), path, position, first)
          .then(
              "However, %s, which began later, showed %s with %s %d, an older state.",
              later.operation(), path, position, later.number())
          .known(before.operation(), "%s is %d or more", position, first)
          .broken(later.operation(), "%s is back at %d", position, later.number());
    }
  }

  /** One operation's observation of a node, with all the fields that it returned. */
  record ShownNode(String path, Map<?, ?> fields, OperationRecord by) {
    /** One incarnation of a node, which may be deleted and recreated under the same path. */
    record Life(String path, long czxid) {}

    static Optional<ShownNode> ofLook(OperationRecord look) {
      Entry completion = Values.completion(look);
      ShownNode shown = of(completion, Values.map(completion), look);
      return shown.fields.containsKey("czxid") ? Optional.of(shown) : Optional.empty();
    }

    static List<ShownNode> ofInspection(OperationRecord inspection) {
      Entry completion = Values.completion(inspection);
      List<ShownNode> nodes = new ArrayList<>();
      for (Object node : Values.list(completion)) {
        if (!(node instanceof Map<?, ?> fields)) {
          throw HistoryException.at(
              completion, "an inspect must return a list of maps, not %s", node);
        }
        nodes.add(of(completion, fields, inspection));
      }
      return nodes;
    }

    private static ShownNode of(Entry completion, Map<?, ?> fields, OperationRecord by) {
      if (!(fields.get("path") instanceof String path)) {
        throw HistoryException.at(completion, "a znode in the result has no path");
      }
      return new ShownNode(path, fields, by);
    }

    long number(String field) {
      return Values.number(Values.completion(by), fields.get(field), field + " of " + path);
    }

    Life life() {
      return new Life(path, number("czxid"));
    }

    /** Whether the node has no owning session. */
    boolean persistent() {
      return "".equals(fields.get("owner"));
    }
  }
}
