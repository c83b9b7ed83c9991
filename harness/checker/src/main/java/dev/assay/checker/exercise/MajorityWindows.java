package dev.assay.checker.exercise;

import dev.assay.checker.fault.FaultKind;
import dev.assay.checker.history.Actor;
import dev.assay.checker.history.Entry;
import dev.assay.checker.history.EntryType;
import dev.assay.checker.history.Events;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * When a fault surely left a majority alone: its nodes run, reach each other and are reached by
 * clients, and others are not. For example, of three nodes:
 *
 * <pre>
 *    10.0 s  n3 is to be killed                   who is healthy is open
 *    10.1 s  n3 is proven dead                    n1 and n2 are left alone
 *    14.0 s  the links of n3 are slowed down      that changes nothing: it is dead
 *    15.0 s  n3 is started                        it may come back, n1 and n2 go on
 *    16.2 s  n3 serves                            no majority is left alone
 * </pre>
 *
 * <p>Each doubt ends a window, and what follows is one of its own: a fault reaches another node,
 * which may have taken the lead; it is not proven, or leaves a node there that may lead and serve
 * nobody; the runner was late itself, and so perhaps the nodes. A majority that was harmed counts
 * from when clients of each of its nodes were answered again. Once a node has died of no fault,
 * nothing more is looked at.
 */
final class MajorityWindows {
  /** There are 126 majorities of five in nine nodes; of more nodes none is looked at. */
  private static final int MOST_NODES = 9;

  /**
   * One window of one majority.
   *
   * @param from the line from which on it is surely left alone
   * @param faults what is wrong with the others then
   */
  record Window(List<String> majority, Entry from, long untilNanos, List<RecordedFault> faults) {}

  /**
   * The windows of a history.
   *
   * @param unrecoveredNanos the longest time for which a majority was left alone but had no window,
   *     because one of its nodes had not answered since an earlier fault
   */
  record Found(List<Window> windows, long unrecoveredNanos) {}

  /** What is different from some time on, as a line tells or told before. */
  private record Change(long nanos, Entry entry, Runnable task) {}

  /** The smallest majorities, each with what is known of it. */
  private static final class Majority {
    private final List<String> nodes;
    private boolean harmed;

    /** Since when it is not harmed any more; null when it never was. */
    private @Nullable Entry better;

    private @Nullable Window open;

    /** Since when it is left alone, recovered or not; -1 if it is not. */
    private long aloneNanos = -1;

    private Majority(List<String> nodes) {
      this.nodes = nodes;
    }
  }

  private final List<Change> changes = new ArrayList<>();
  private final Set<FaultMoment> active = new LinkedHashSet<>();
  private final List<Window> windows = new ArrayList<>();
  private final List<String> nodes;
  private final AnsweredOperations answers;
  private boolean working;
  private boolean late;
  private long unrecoveredNanos;

  private MajorityWindows(List<String> nodes, AnsweredOperations answers) {
    this.nodes = nodes;
    this.answers = answers;
  }

  /** All windows, in the order in which they end; of the voters that the run's event names. */
  static Found of(List<Entry> history, List<RecordedFault> faults, AnsweredOperations answers) {
    List<String> nodes =
        Events.of(history, Events.RUN)
            .findFirst()
            .map(Events::fields)
            .map(run -> Events.texts(run, run.containsKey(Events.VOTERS) ? Events.VOTERS : "nodes"))
            .orElse(List.of());
    if (nodes.size() > MOST_NODES || faults.isEmpty()) {
      return new Found(List.of(), 0);
    }
    MajorityWindows found = new MajorityWindows(nodes, answers);
    faults.stream().filter(fault -> !fault.isNothing()).forEach(found::add);
    history.forEach(found::add);
    found.changes.sort(
        Comparator.comparingLong(Change::nanos)
            .thenComparingLong(change -> change.entry().index()));
    found.look(history.getLast());
    return new Found(found.windows, found.unrecoveredNanos);
  }

  /** All sets of as many nodes as the smallest majority has. */
  static List<List<String>> majorities(List<String> nodes) {
    List<List<String>> majorities = new ArrayList<>();
    for (int set = 0; set < 1 << nodes.size(); set++) {
      if (Integer.bitCount(set) == nodes.size() / 2 + 1) {
        majorities.add(BitSet.valueOf(new long[] {set}).stream().mapToObj(nodes::get).toList());
      }
    }
    return majorities;
  }

  private void add(RecordedFault fault) {
    FaultMoment now = new FaultMoment(fault);
    changes.add(new Change(fault.begunNanos(), fault.asked, () -> active.add(now)));
    at(fault.proven, () -> now.enter(FaultMoment.Stage.ACTIVE));
    at(fault.ending, () -> now.enter(FaultMoment.Stage.ENDING));
    if (fault.isOver()) {
      at(fault.ended, () -> active.remove(now));
    }
  }

  /** Clients work in the main phase alone. */
  private void add(Entry entry) {
    if (entry.type() != EntryType.EVENT || entry.actor() instanceof Actor.Client) {
      return;
    }
    switch (entry.f()) {
      case Events.PHASE -> at(entry, () -> working = "main".equals(entry.value()));
      case Events.HEALED, "interrupted" -> at(entry, () -> working = false);
      case Events.DIED -> {
        boolean provoked = Boolean.TRUE.equals(Events.fields(entry).get("provoked"));
        at(entry, () -> working &= provoked);
      }
      case Events.LATE -> {
        long nanos =
            Events.fields(entry).get("millis") instanceof Long millis ? millis * 1_000_000 : 0;
        changes.add(new Change(entry.time() - nanos, entry, () -> late = true));
        at(entry, () -> late = false);
      }
      default -> {}
    }
  }

  private void at(@Nullable Entry entry, Runnable task) {
    if (entry != null) {
      changes.add(new Change(entry.time(), entry, task));
    }
  }

  private void look(Entry last) {
    List<Majority> majorities = majorities(nodes).stream().map(Majority::new).toList();
    for (Change change : changes) {
      change.task().run();
      majorities.forEach(majority -> look(majority, change));
    }
    majorities.forEach(majority -> close(majority, last.time()));
  }

  private void look(Majority majority, Change change) {
    boolean harmed = active.stream().anyMatch(now -> now.harms(majority.nodes));
    if (majority.harmed && !harmed) {
      majority.better = change.entry();
    }
    majority.harmed = harmed;
    if (harmed || !working || late || !isLeftAlone(majority.nodes)) {
      close(majority, change.nanos());
    } else if (majority.aloneNanos < 0) {
      majority.aloneNanos = change.nanos();
      List<RecordedFault> faults = active.stream().map(FaultMoment::fault).toList();
      well(majority, change.entry())
          .ifPresent(from -> majority.open = new Window(majority.nodes, from, -1, faults));
    }
  }

  private void close(Majority majority, long nanos) {
    Window open = majority.open;
    if (majority.aloneNanos >= 0) {
      long recovered = open == null ? nanos : Math.min(nanos, open.from().time());
      unrecoveredNanos = Math.max(unrecoveredNanos, recovered - majority.aloneNanos);
    }
    majority.aloneNanos = -1;
    majority.open = null;
    if (open != null && open.from().time() < nanos) {
      windows.add(new Window(open.majority(), open.from(), nanos, open.faults()));
    }
  }

  /** This line, or a later one that shows that all of a majority serve since they were harmed. */
  private Optional<Entry> well(Majority majority, Entry now) {
    Entry better = majority.better;
    Entry from = now;
    if (better != null) {
      for (String node : majority.nodes) {
        Optional<Entry> answer = answers.first(node, better);
        if (answer.isEmpty()) {
          return answer;
        }
        from = answer.get().index() > from.index() ? answer.get() : from;
      }
    }
    return Optional.of(from);
  }

  private boolean isLeftAlone(List<String> majority) {
    List<String> out =
        nodes.stream()
            .filter(node -> !majority.contains(node))
            .filter(node -> active.stream().anyMatch(now -> now.keepsOut(node, majority)))
            .toList();
    return active.stream().anyMatch(now -> !now.isBeginning())
        && active.stream().noneMatch(now -> now.isDoubtful(majority, out));
  }

  /** A fault at some moment of it, and what that means for some nodes that may be a majority. */
  static final class FaultMoment {
    /** How far it has come. */
    enum Stage {
      BEGINNING,
      ACTIVE,
      ENDING
    }

    private static final String CLIENTS = "clients";

    private final RecordedFault fault;
    private final FaultKind.Effect effect;
    private Stage stage = Stage.BEGINNING;

    FaultMoment(RecordedFault fault) {
      this.fault = fault;
      this.effect = fault.effect();
    }

    RecordedFault fault() {
      return fault;
    }

    void enter(Stage next) {
      stage = next;
    }

    boolean isBeginning() {
      return stage == Stage.BEGINNING;
    }

    /** Whether some of these nodes may not run well, reach each other, or be reached by clients. */
    boolean harms(Collection<String> nodes) {
      if (effect == FaultKind.Effect.UNSETTLES) {
        return true;
      }
      return fault.links.isEmpty()
          ? fault.nodes.stream().anyMatch(nodes::contains)
          : fault.links.stream().anyMatch(link -> isWithin(link, nodes));
    }

    private static boolean isWithin(List<String> link, Collection<String> nodes) {
      return link.stream().allMatch(end -> end.equals(CLIENTS) || nodes.contains(end));
    }

    /** Whether it surely keeps a node from leading these ones now, and from disturbing them. */
    boolean keepsOut(String node, Collection<String> nodes) {
      return stage == Stage.ACTIVE && separates(node, nodes);
    }

    private boolean separates(String node, Collection<String> nodes) {
      return switch (effect) {
        case STOPS -> fault.nodes.contains(node);
        case CUTS ->
            nodes.stream()
                .allMatch(other ->
                    fault.links.contains(List.of(node, other))
                        && fault.links.contains(List.of(other, node)));
        case WEAKENS, UNSETTLES -> false;
      };
    }

    /**
     * Whether it leaves open who leads these nodes, though it does not harm them: it reaches others
     * that are not kept out. One that may have led is about to be lost, or is there still, and
     * worse.
     *
     * @param out who is kept out by whatever fault
     */
    boolean isDoubtful(Collection<String> nodes, Collection<String> out) {
      return reached().stream()
          .filter(node -> !nodes.contains(node) && !out.contains(node))
          .anyMatch(node -> stage != Stage.ENDING || !separates(node, nodes));
    }

    /** Those that it does something to; to lose clients changes nothing among nodes. */
    private Set<String> reached() {
      return fault.links.isEmpty()
          ? fault.nodes
          : fault.links.stream()
              .filter(link -> !link.contains(CLIENTS))
              .flatMap(List::stream)
              .collect(Collectors.toSet());
    }
  }
}
