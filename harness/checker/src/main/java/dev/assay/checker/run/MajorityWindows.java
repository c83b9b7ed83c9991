package dev.assay.checker.run;

import dev.assay.checker.history.Actor;
import dev.assay.checker.history.Entry;
import dev.assay.checker.history.EntryType;
import dev.assay.checker.history.Events;
import dev.assay.checker.history.Voters;
import dev.assay.history.fault.FaultKind;
import dev.assay.history.fault.Links;
import dev.assay.history.fault.NemesisEntry;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the windows in which a fault definitely spared a majority: its nodes are running, connected
 * and reachable by clients, and the others are not. With three nodes:
 *
 * <pre>
 *  10.0 s  kill of n3 is invoked        unclear which nodes are healthy
 *  10.1 s  n3 is proven dead            n1 and n2 are spared
 *  14.0 s  the links of n3 are slowed   no change: n3 is dead
 *  15.0 s  n3 is started                it may rejoin; n1 and n2 continue
 *  16.2 s  n3 serves                    the window ends
 * </pre>
 *
 * <p>Any doubt ends a window, and a new one may follow: a fault reaches another node, which may
 * have become leader; a fault is unproven, or leaves a node that may lead without serving; or the
 * runner stalled, so the nodes may have too; or a maintenance action begins or succeeds. A harmed
 * majority counts again once each of its nodes has answered a client. Nothing is examined after a
 * node dies unprovoked.
 *
 * <p>Majorities consist of the main group's voters, but each needs all nodes of the other groups,
 * and its links to them.
 */
final class MajorityWindows {
  /** Larger clusters are skipped; nine nodes already have 126 majorities of five. */
  static final int MOST_NODES = 9;

  /** A majority is spared from entry {@code from} on, while {@code faults} hit the others. */
  record Window(List<String> majority, Entry from, long untilNanos, List<RecordedFault> faults) {}

  /**
   * The windows of a history. {@code unrecoveredNanos} is the longest time that a spared majority
   * had no window because one of its nodes had not answered since an earlier fault.
   */
  record Found(List<Window> windows, long unrecoveredNanos) {}

  /** A state change, its time (possibly before the entry), and the entry that reports it. */
  private record Change(long nanos, Entry entry, Runnable task) {}

  /** The state of one minimal majority. */
  private static final class Majority {
    private final List<String> nodes;
    private boolean harmed;

    /** The entry at which the harm ended; null if the majority was never harmed. */
    private @Nullable Entry better;

    private @Nullable Window open;

    /** Since when the majority has been spared, recovered or not; -1 if it is not. */
    private long aloneNanos = -1;

    private Majority(List<String> nodes) {
      this.nodes = nodes;
    }
  }

  private final List<Change> changes = new ArrayList<>();
  private final Set<FaultMoment> active = new LinkedHashSet<>();
  private final List<Window> windows = new ArrayList<>();
  private final List<String> nodes;
  private final Set<String> otherNodes;
  private final Set<String> down = new HashSet<>();
  private final AnsweredOperations answers;

  /** Whether {@link #nodes} are the voters at present. */
  private boolean voting;

  /** Whether an event has named them. A fault of any other node then leaves the leader alone. */
  private boolean reported;

  private boolean working;
  private boolean late;
  private boolean acting;
  private boolean stalled;
  private long unrecoveredNanos;

  private MajorityWindows(List<String> nodes, Set<String> otherNodes, AnsweredOperations answers) {
    this.otherNodes = otherNodes;
    this.nodes = nodes;
    this.answers = answers;
  }

  /** All windows, ordered by their end. Each lies within the time of one set of voters. */
  static Found of(List<Entry> history, List<RecordedFault> faults, AnsweredOperations answers) {
    Stream<List<String>> later =
        Events.besideOperations(history).filter(Voters::changeAt).map(Voters::after);
    List<Found> each =
        Stream.concat(Stream.of(Voters.atStart(Events.run(history))), later)
            .distinct()
            .map(voters -> of(voters, history, faults, answers))
            .toList();
    return new Found(
        each.stream()
            .flatMap(found -> found.windows.stream())
            .sorted(Comparator.comparingLong(Window::untilNanos))
            .toList(),
        each.stream().mapToLong(Found::unrecoveredNanos).max().orElse(0));
  }

  private static Found of(
      List<String> nodes,
      List<Entry> history,
      List<RecordedFault> faults,
      AnsweredOperations answers) {
    if (nodes.size() > MOST_NODES || faults.isEmpty()) {
      return new Found(List.of(), 0);
    }
    MajorityWindows found = new MajorityWindows(nodes, faults.getFirst().otherNodes, answers);
    found.voting = nodes.equals(Voters.atStart(Events.run(history)));
    List<Entry> stalls = Events.of(history, Events.STALL).toList();
    faults.stream().filter(fault -> !fault.isNothing()).forEach(fault -> found.add(fault, stalls));
    history.forEach(found::add);
    found.changes.sort(
        Comparator.comparingLong(Change::nanos)
            .thenComparingLong(change -> change.entry().index()));
    found.look(history.getLast());
    return new Found(found.windows, found.unrecoveredNanos);
  }

  /** All minimal majorities of these nodes. */
  static List<List<String>> majorities(List<String> nodes) {
    List<List<String>> majorities = new ArrayList<>();
    for (int set = 0; set < 1 << nodes.size(); set++) {
      if (Integer.bitCount(set) == nodes.size() / 2 + 1) {
        majorities.add(BitSet.valueOf(new long[] {set}).stream().mapToObj(nodes::get).toList());
      }
    }
    return majorities;
  }

  private void add(RecordedFault fault, List<Entry> stalls) {
    FaultMoment now =
        new FaultMoment(
            fault, stalls.stream().anyMatch(stall -> fault.activeBetween(stall, stall.time())));
    changes.add(new Change(fault.begunNanos(), fault.asked, () -> active.add(now)));
    at(fault.proven, () -> now.stage = FaultMoment.Stage.ACTIVE);
    at(fault.ending, () -> now.stage = FaultMoment.Stage.ENDING);
    if (fault.isOver()) {
      at(fault.ended, () -> active.remove(now));
    }
  }

  /** Tracks phases, deaths and stalls. Clients work only in the main phase. */
  private void add(Entry entry) {
    if (NemesisEntry.of(entry).isOfAction()) {
      at(entry, () -> acting = true);
      at(entry, () -> acting = false);
    }
    if (entry.type() != EntryType.EVENT || entry.actor() instanceof Actor.Client) {
      return;
    }
    String node = entry.actor().toString();
    if (otherNodes.contains(node)) {
      at(entry, () -> trackDown(entry, down));
    }
    switch (entry.f()) {
      case Events.PHASE -> at(entry, () -> working = "main".equals(entry.value()));
      case Events.VOTERS ->
          at(
              entry,
              () -> {
                voting = nodes.equals(Voters.after(entry));
                reported = true;
              });
      case Events.HEALED, "interrupted" -> at(entry, () -> working = false);
      case Events.STALL -> at(entry, () -> stalled = Boolean.TRUE.equals(entry.value()));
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

  /** Whether one of these nodes was down at any time between an entry and a time. */
  static boolean anyDown(List<Entry> history, Set<String> nodes, Entry from, long untilNanos) {
    Set<String> down = new HashSet<>();
    for (Entry entry : Events.besideOperations(history).toList()) {
      if (entry.time() <= untilNanos) {
        trackDown(entry, down);
      }
      if (entry.index() >= from.index() && !Collections.disjoint(down, nodes)) {
        return true;
      }
    }
    return false;
  }

  private static void trackDown(Entry entry, Set<String> down) {
    if (entry.f().equals(Events.DIED)) {
      down.add(entry.actor().toString());
    } else if (entry.f().equals(Events.STARTED)) {
      down.remove(entry.actor().toString());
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
    boolean harmed = !down.isEmpty() || active.stream().anyMatch(now -> now.harms(majority.nodes));
    if (majority.harmed && !harmed) {
      majority.better = change.entry();
    }
    majority.harmed = harmed;
    boolean heldBack = !stalled && active.stream().anyMatch(now -> now.fault.stretch() > 0);
    if (harmed
        || heldBack
        || !working
        || !voting
        || late
        || acting
        || !isLeftAlone(majority.nodes)) {
      close(majority, change.nanos());
    } else if (majority.aloneNanos < 0) {
      majority.aloneNanos = change.nanos();
      List<RecordedFault> faults = active.stream().map(now -> now.fault).toList();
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

  /** This entry, or the later one by which every node of a harmed majority has served again. */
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
    Predicate<String> mayLead = node -> !reported || nodes.contains(node);
    return active.stream().anyMatch(now -> now.stage != FaultMoment.Stage.BEGINNING)
        && (!reported
            || active.stream().anyMatch(now -> now.fault.nodes.stream().anyMatch(mayLead)))
        && active.stream().noneMatch(now -> now.isDoubtful(majority, out, mayLead));
  }

  /** A fault at one stage, and its effect on a candidate majority. */
  static final class FaultMoment {
    enum Stage {
      BEGINNING,
      ACTIVE,
      ENDING
    }

    private final RecordedFault fault;
    private final FaultKind.Effect effect;
    Stage stage = Stage.BEGINNING;

    /** In a stretch, clients are held back, so their silence usually proves nothing. */
    FaultMoment(RecordedFault fault) {
      this(fault, false);
    }

    /** A fault of a stretch counts if it was active during a {@link Events#STALL}. */
    FaultMoment(RecordedFault fault, boolean stalled) {
      this.fault = fault;
      this.effect = fault.stretch() > 0 && !stalled ? FaultKind.Effect.UNSETTLES : fault.effect();
    }

    /** Whether the fault may impair these nodes, their links or their clients' access. */
    boolean harms(Collection<String> nodes) {
      if (effect == FaultKind.Effect.UNSETTLES) {
        return true;
      }
      return fault.links.isEmpty()
          ? fault.nodes.stream().anyMatch(nodes::contains)
          : fault.links.stream().anyMatch(link -> isWithin(link, nodes));
    }

    private boolean isWithin(List<String> link, Collection<String> nodes) {
      return link.stream()
          .allMatch(end ->
              end.equals(Links.CLIENTS) || fault.otherNodes.contains(end) || nodes.contains(end));
    }

    /** Whether the fault now definitely stops a node from leading or disturbing these. */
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
     * Whether the fault makes the leader of these nodes uncertain without harming them: it affects
     * another node that no fault keeps {@code out}. That node may be the leader and about to be
     * lost, or still present but degraded.
     */
    boolean isDoubtful(
        Collection<String> nodes, Collection<String> out, Predicate<String> mayLead) {
      return reached().stream()
          .filter(mayLead)
          .filter(node -> !nodes.contains(node) && !out.contains(node))
          .anyMatch(node -> stage != Stage.ENDING || !separates(node, nodes));
    }

    /** The affected nodes. Cut client links do not count: they change nothing among nodes. */
    private Set<String> reached() {
      return fault.links.isEmpty()
          ? fault.nodes
          : fault.links.stream()
              .filter(link -> !link.contains(Links.CLIENTS))
              .flatMap(List::stream)
              .filter(node -> !fault.otherNodes.contains(node))
              .collect(Collectors.toSet());
    }
  }
}
