package dev.assay.report.page;

import dev.assay.checker.history.Actor;
import dev.assay.checker.history.Entry;
import dev.assay.report.history.FaultEpisode;
import dev.assay.report.history.Interval;
import dev.assay.report.history.NodeStory;
import dev.assay.report.history.NodeStory.Down;
import dev.assay.report.history.NodeStory.Reign;
import dev.assay.report.history.Operation;
import dev.assay.report.history.RunHistory;
import dev.assay.report.history.TimeBins;
import dev.assay.report.history.TimeBins.Bin;
import dev.assay.report.text.Wording;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The data that the page's script draws, apart from the operations themselves. Times are
 * microseconds since the run began; all strings are safe to display.
 *
 * @param begin when the first operation or fault began
 * @param processes whether an operation names its process, and not its client
 * @param operations how to decode the packed operations
 * @param rows the names of the clients' rows
 * @param faultRows the kind of fault in each row
 * @param faults in start order
 * @param nodes in row order
 * @param marks evidence that belongs to no client operation
 */
public record PageData(
    long begin,
    long end,
    boolean processes,
    TimelineLayout layout,
    Operations operations,
    List<String> rows,
    List<String> faultRows,
    List<Fault> faults,
    List<NodeStory> nodes,
    List<Mark> marks,
    Bins bins) {

  record Operations(int count, List<String> kinds, List<Integer> flagged) {}

  /** Requested from {@code asked} to {@code healed}; proven from {@code from} to {@code to}. */
  record Fault(
      long id,
      int row,
      String kind,
      String standing,
      boolean proven,
      long asked,
      long from,
      long to,
      long healed,
      String targets,
      String proof,
      List<String> nodes,
      List<Integer> clients) {}

  /**
   * A history line, by index. {@code row} is its client's row. An observer has none, so its lines
   * have the row of their {@code node}. Each is -1 for none.
   */
  record Mark(long line, int row, int node, long at, String words) {}

  /** Per bin: latencies in microseconds (-1 if nothing ended ok) and completion counts. */
  record Bins(
      long width,
      long[] p50,
      long[] p95,
      long[] p99,
      long[] max,
      long[] ok,
      long[] fail,
      long[] info) {}

  public static PageData of(PageModel model, OperationPack pack) {
    FaultRows faultRows = new FaultRows(model.history());
    return new PageData(
        micros(begin(model.history())),
        micros(model.history().end()),
        model.input().recorded(),
        TimelineLayout.of(model),
        new Operations(pack.count(), pack.kinds(), pack.flagged()),
        rows(model),
        faultRows.names().stream().map(Wording::visible).toList(),
        model.history().faults().stream().map(fault -> fault(fault, model, faultRows)).toList(),
        model.nodes().stream().map(PageData::node).toList(),
        marks(model),
        bins(model.bins()));
  }

  private static long begin(RunHistory history) {
    return Stream.concat(
            history.operations().stream().limit(1),
            history.faults().stream().limit(1).map(FaultEpisode::begin))
        .mapToLong(Operation::start)
        .min()
        .orElse(0);
  }

  /** The names of the clients' rows, with the node if a row used only one. */
  private static List<String> rows(PageModel model) {
    var nodes = Stream.generate(TreeSet<String>::new).limit(model.rows()).toList();
    for (Operation operation : model.history().operations()) {
      String node = operation.node();
      if (node != null && operation.invocation().actor() instanceof Actor.Client(int number, _)) {
        nodes.get(number % model.rows()).add(node);
      }
    }
    List<String> names = new ArrayList<>();
    for (int i = 0; i < nodes.size(); i++) {
      Set<String> seen = nodes.get(i);
      String node = seen.size() == 1 ? " · " + seen.iterator().next() : "";
      names.add(Wording.visible(model.names().of(new Actor.Client(i)) + node));
    }
    return names;
  }

  private static Fault fault(FaultEpisode fault, PageModel model, FaultRows rows) {
    Interval asked = fault.asked(model.history().end());
    Interval confirmed = fault.confirmed(model.history().end());
    return new Fault(
        fault.id(),
        rows.of(fault),
        Wording.visible(fault.label()),
        fault.standing().word(),
        fault.proven(),
        micros(asked.from()),
        micros(confirmed.from()),
        micros(confirmed.to()),
        micros(asked.to()),
        Wording.visible(fault.targets()),
        Wording.visible(Wording.cut(fault.proof(), 300)),
        fault.nodes().stream().map(Wording::visible).toList(),
        fault.clients());
  }

  private static List<Mark> marks(PageModel model) {
    if (model.marks().isEmpty()) {
      return List.of();
    }
    Set<Actor> clients =
        model.history().operations().stream()
            .map(operation -> operation.invocation().actor())
            .collect(Collectors.toSet());
    return model.marks().stream().map(line -> mark(line, model, clients)).toList();
  }

  private static Mark mark(Entry line, PageModel model, Set<Actor> clients) {
    int row = line.actor() instanceof Actor.Client(int number, _) ? number % model.rows() : -1;
    int node =
        row < 0 || clients.contains(line.actor())
            ? -1
            : model.nodes().stream()
                .map(NodeStory::name)
                .toList()
                .indexOf(Objects.toString(line.node(), ""));
    String words = model.names().of(line.actor()) + ": " + Wording.asked(line);
    return new Mark(
        line.index(),
        node < 0 ? row : -1,
        node,
        micros(Math.max(0, line.time())),
        Wording.visible(words));
  }

  private static NodeStory node(NodeStory node) {
    return new NodeStory(
        Wording.visible(node.name()),
        Wording.visible(node.group()),
        node.reigns().stream()
            .map(r ->
                new Reign(
                    micros(r.from()),
                    micros(r.to()),
                    r.epochs().stream().map(Wording::visible).toList()))
            .toList(),
        node.downs().stream().map(PageData::down).toList());
  }

  private static Down down(Down down) {
    return new Down(
        micros(down.from()), micros(down.to()), down.provoked(), Wording.visible(down.detail()));
  }

  private static Bins bins(TimeBins bins) {
    return new Bins(
        micros(bins.widthNanos()),
        latencies(bins, bin -> bin.latency().p50()),
        latencies(bins, bin -> bin.latency().p95()),
        latencies(bins, bin -> bin.latency().p99()),
        latencies(bins, bin -> bin.latency().max()),
        column(bins, Bin::ok),
        column(bins, Bin::fail),
        column(bins, Bin::info));
  }

  private static long[] latencies(TimeBins bins, ToLongFunction<Bin> quantile) {
    return column(bins, bin -> bin.latency().count() == 0 ? -1 : quantile.applyAsLong(bin));
  }

  private static long[] column(TimeBins bins, ToLongFunction<Bin> number) {
    return bins.bins().stream().mapToLong(number).toArray();
  }

  private static long micros(long nanos) {
    return nanos / 1000;
  }

  /**
   * The heights of the timeline's parts in CSS pixels, precomputed so that the layout does not
   * shift when the script runs. {@code gap} separates the fault, node and client rows; client rows
   * shrink when there are many.
   */
  record TimelineLayout(int axis, int faultRow, int nodeRow, int clientRow, int gap, int height) {
    static TimelineLayout of(PageModel model) {
      int clientRow = model.rows() <= 24 ? 18 : model.rows() <= 60 ? 11 : 6;
      int rows =
          new FaultRows(model.history()).names().size() * 18
              + model.nodes().size() * 20
              + model.rows() * clientRow;
      return new TimelineLayout(28, 18, 20, clientRow, 10, 28 + rows + 2 * 10 + 6);
    }
  }
}
