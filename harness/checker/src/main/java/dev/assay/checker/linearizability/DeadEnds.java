package dev.assay.checker.linearizability;

import dev.assay.checker.history.OperationRecord;
import dev.assay.checker.linearizability.Explainer.NamedOperation;
import dev.assay.checker.model.Model;
import dev.assay.checker.verdict.FailureGraph;
import dev.assay.checker.verdict.KnownThen;
import dev.assay.checker.verdict.Words;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Tries every order of a few operations and reports where each gets stuck. The result is a graph
 * whose nodes are configurations and whose edges are operations.
 */
final class DeadEnds<S, C> {
  private static final int MOST_OPERATIONS = 20;
  private static final int MOST_PLACES = 5_000;
  private static final int MOST_SENTENCES = 6;
  private static final int UNEXPLORED = -1;

  /** A larger graph shows only the shortest paths to the deepest dead ends. */
  private static final int MOST_NODES = 60;

  private static final int MOST_STATES = 3;

  /** A prefix of an order, its state, and the configuration it was first reached from. */
  private record Place<S>(List<Integer> taken, S state, int parent) {
    /** The taken operations as a bit mask. */
    int bits() {
      return taken.stream().mapToInt(at -> 1 << at).sum();
    }
  }

  /** An edge between two configurations, given by their numbers. */
  private record Move(int from, int to, int operation) {}

  private final Model<S, C> model;
  private final Order order;
  private final List<NamedOperation<C>> operations;
  private final Map<Map.Entry<Integer, S>, Integer> known = new HashMap<>();
  private final List<Place<S>> places = new ArrayList<>();
  private final List<Move> moves = new ArrayList<>();
  private final List<Place<S>> ends = new ArrayList<>();

  private DeadEnds(Model<S, C> model, Order order, List<NamedOperation<C>> operations) {
    this.model = model;
    this.order = order;
    this.operations = operations;
  }

  /** Explores the orders of the operations, unless there are too many operations. */
  static <S, C> DeadEnds<S, C> of(
      Model<S, C> model, Order order, List<NamedOperation<C>> operations) {
    DeadEnds<S, C> found = new DeadEnds<>(model, order, operations);
    if (operations.size() <= MOST_OPERATIONS) {
      found.explore(new Place<>(List.of(), model.initial(), UNEXPLORED));
      found.ends.sort((one, other) -> other.taken().size() - one.taken().size());
    }
    return found;
  }

  /** One sentence for each dead end, deepest first. */
  List<String> sentences() {
    List<String> sentences = new ArrayList<>(furthest().stream().map(this::sentence).toList());
    if (ends.size() > MOST_SENTENCES) {
      sentences.add("(%d other orders get stuck earlier.)".formatted(ends.size() - MOST_SENTENCES));
    }
    return sentences;
  }

  private List<Place<S>> furthest() {
    return ends.subList(0, Math.min(MOST_SENTENCES, ends.size()));
  }

  private String state(Place<S> place) {
    return model.describeState(place.state());
  }

  /** The dead ends as a graph, with the configurations that lead to them. */
  FailureGraph graph(String title) {
    Set<Integer> drawn = drawn();
    List<Integer> kept = List.copyOf(drawn);
    List<FailureGraph.Node> nodes = kept.stream().map(at -> node(places.get(at))).toList();
    List<FailureGraph.Edge> edges = new ArrayList<>();
    List<String> labels =
        operations.stream()
            .map(each -> each.name() + ": " + each.words() + " by " + Words.who(each.operation()))
            .toList();
    for (Move move : moves) {
      if (drawn.contains(move.from()) && drawn.contains(move.to())) {
        int from = kept.indexOf(move.from());
        edges.add(
            new FailureGraph.Edge(from, kept.indexOf(move.to()), labels.get(move.operation())));
      }
    }
    String left =
        kept.size() == places.size()
            ? ""
            : " (showing %d of %d search states: those on the longest paths)"
                .formatted(kept.size(), places.size());
    return new FailureGraph(title + left, nodes, edges);
  }

  /** The numbers of the configurations to draw. */
  private Set<Integer> drawn() {
    Set<Integer> drawn = new TreeSet<>();
    for (Place<S> end : places.size() <= MOST_NODES ? places : furthest()) {
      int at = Objects.requireNonNull(known.get(Map.entry(end.bits(), end.state())));
      while (at != UNEXPLORED && drawn.add(at)) {
        at = places.get(at).parent();
      }
    }
    return drawn;
  }

  private FailureGraph.Node node(Place<S> place) {
    Set<Integer> taken = new TreeSet<>(place.taken());
    List<String> lines = new ArrayList<>();
    lines.add(
        taken.isEmpty()
            ? "nothing yet"
            : taken.stream()
                .map(at -> operations.get(at).name())
                .collect(Collectors.joining(", ")));
    lines.add("state " + state(place));
    boolean end =
        ends.stream()
            .anyMatch(each -> each.bits() == place.bits() && each.state().equals(place.state()));
    for (int at = 0; end && at < operations.size(); at++) {
      if (!taken.contains(at)) {
        NamedOperation<C> named = operations.get(at);
        int first = waitsFor(at, place.bits());
        lines.add(
            first < 0
                ? named.name() + " (" + named.words() + ") is not possible in this state"
                : "%s must follow %s, which completed before it began"
                    .formatted(named.name(), operations.get(first).name()));
      }
    }
    return new FailureGraph.Node(lines, end);
  }

  /**
   * For each operation, the possible states right after it over all orders tried or, if the deepest
   * order does not reach it, why it cannot come next. Empty if nothing was explored.
   */
  List<KnownThen> known() {
    List<KnownThen> known = new ArrayList<>();
    for (int at = 0; at < operations.size() && !ends.isEmpty(); at++) {
      OperationRecord operation = operations.get(at).operation();
      boolean reached = ends.getFirst().taken().contains(at);
      KnownThen then =
          reached
              ? KnownThen.after(operation, after(at))
              : KnownThen.breaks(operation, whyNot(at, ends.getFirst()));
      known.add(Objects.requireNonNull(then));
    }
    return known;
  }

  private String whyNot(int at, Place<S> furthest) {
    int first = waitsFor(at, furthest.bits());
    return first < 0
        ? "not possible in state " + state(furthest)
        : "must follow " + operations.get(first).name() + ", which cannot be ordered";
  }

  private String after(int at) {
    List<String> states =
        moves.stream()
            .filter(move -> move.operation() == at)
            .map(move -> state(places.get(move.to())))
            .distinct()
            .sorted()
            .toList();
    return "state "
        + String.join(" or ", states.subList(0, Math.min(MOST_STATES, states.size())))
        + (states.size() > MOST_STATES
            ? " or one of %d more".formatted(states.size() - MOST_STATES)
            : "");
  }

  /** Returns the configuration's number, or a negative number if it was skipped. */
  private int explore(Place<S> place) {
    Map.Entry<Integer, S> configuration = Map.entry(place.bits(), place.state());
    Integer before = known.get(configuration);
    if (before != null) {
      return before;
    }
    if (known.size() >= MOST_PLACES) {
      return UNEXPLORED;
    }
    int number = known.size();
    known.put(configuration, number);
    places.add(place);
    boolean end = true;
    for (int next : mayFollow(place.bits())) {
      S after = model.step(place.state(), operations.get(next).call());
      if (after != null) {
        end = false;
        List<Integer> taken = new ArrayList<>(place.taken());
        taken.add(next);
        int to = explore(new Place<>(taken, after, number));
        if (to != UNEXPLORED) {
          moves.add(new Move(number, to, next));
        }
      }
    }
    if (end) {
      ends.add(place);
    }
    return number;
  }

  private List<Integer> mayFollow(int taken) {
    return IntStream.range(0, operations.size())
        .filter(at -> (taken >> at & 1) == 0 && waitsFor(at, taken) < 0)
        .boxed()
        .toList();
  }

  /** An untaken operation that must precede {@code at}; negative if there is none. */
  private int waitsFor(int at, int taken) {
    NamedOperation<C> operation = operations.get(at);
    boolean changes = !model.readOnly(operation.call());
    for (int other = 0; other < operations.size(); other++) {
      if ((taken >> other & 1) == 0
          && operations.get(other).mustPrecede(operation, order, changes)) {
        return other;
      }
    }
    return -1;
  }

  private String sentence(Place<S> end) {
    List<String> blocked =
        mayFollow(end.bits()).stream()
            .map(operations::get)
            .map(next -> next.name() + " (" + next.words() + ")")
            .toList();
    List<String> taken = end.taken().stream().map(at -> operations.get(at).name()).toList();
    String stuck =
        blocked.size() == 1
            ? blocked.getFirst() + " cannot"
            : "neither " + String.join(" nor ", blocked) + " can";
    return taken.isEmpty()
        ? "The initial state is %s, and %s come first.".formatted(state(end), stuck)
        : "After %s, the state is %s, and %s come next."
            .formatted(String.join(" then ", taken), state(end), stuck);
  }
}
