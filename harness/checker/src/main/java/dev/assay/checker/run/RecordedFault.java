package dev.assay.checker.run;

import dev.assay.checker.history.Actor;
import dev.assay.checker.history.Entry;
import dev.assay.checker.history.EntryType;
import dev.assay.checker.history.Events;
import dev.assay.checker.verdict.Words;
import dev.assay.history.fault.ActionNames;
import dev.assay.history.fault.FaultFields;
import dev.assay.history.fault.FaultKind;
import dev.assay.history.fault.FaultKind.Effect;
import dev.assay.history.fault.Parameters;
import dev.assay.history.fault.QualifiedName;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** One fault of any kind, reconstructed from the nemesis entries. */
public final class RecordedFault {
  final String kind;

  /** The invocation that begins the fault, and its completion (null if there is none). */
  final Entry asked;

  private @Nullable Entry begun;

  /** The entry that proved the fault in effect; null if there is none. */
  @Nullable Entry proven;

  /** The invocation that ends the fault, and its completion; each null if absent. */
  @Nullable Entry ending;

  @Nullable Entry ended;

  /** How long the core may take to serve; -1 if not recorded. */
  long deadlineMillis = -1;

  /** The affected nodes; for a core fault, the killed ones. */
  final Set<String> nodes = new LinkedHashSet<>();

  /** The affected links, as [from, to] pairs. */
  final Set<List<String>> links = new LinkedHashSet<>();

  /** The run's nodes outside the main group. */
  final Set<String> otherNodes;

  private RecordedFault(Entry asked, Set<String> otherNodes) {
    this.kind = asked.f();
    this.otherNodes = otherNodes;
    this.asked = asked;
  }

  /** The faults, without the maintenance actions, in the order in which they were begun. */
  public static List<RecordedFault> faults(List<Entry> history) {
    return all(history).stream().filter(each -> !each.isAction()).toList();
  }

  /** The faults and the actions, in the order in which they were begun. */
  public static List<RecordedFault> all(List<Entry> history) {
    return all(history, otherNodes(Events.run(history)));
  }

  static List<RecordedFault> all(List<Entry> history, Set<String> otherNodes) {
    Map<Object, RecordedFault> faults = new LinkedHashMap<>();
    for (Entry entry : Events.besideOperations(history).toList()) {
      if (!(entry.actor() instanceof Actor.Nemesis) || entry.type() == EntryType.EVENT) {
        continue;
      }
      Object id = Events.fields(entry).get(FaultFields.FAULT);
      if (id != null) {
        boolean begins = FaultFields.BEGIN.equals(Events.fields(entry).get(FaultFields.PHASE));
        if (begins) {
          faults.computeIfAbsent(id, _ -> new RecordedFault(entry, otherNodes));
        }
        RecordedFault fault = faults.get(id);
        if (fault != null) {
          fault.accept(entry, begins);
        }
      }
    }
    return new ArrayList<>(faults.values());
  }

  /** A nemesis operation of another tool, whose entries have no fault ids; it never ends. */
  public static RecordedFault unplanned(Entry invocation, @Nullable Entry completion) {
    RecordedFault fault = new RecordedFault(invocation, Set.of());
    if (completion != null) {
      fault.accept(completion, true);
    }
    return fault;
  }

  /** The nodes outside the main group, from the fields of a {@code run} event. */
  static Set<String> otherNodes(Map<?, ?> run) {
    Set<String> nodes = new HashSet<>();
    Events.groups(run).values().forEach(nodes::addAll);
    return nodes;
  }

  private void accept(Entry entry, boolean begins) {
    Map<?, ?> fields = Events.fields(entry);
    if (fields.get(Parameters.DEADLINE_MILLIS) instanceof Long millis) {
      deadlineMillis = millis;
    }
    if (begins && entry.type().completes()) {
      begun = entry;
      nodes.addAll(Events.texts(fields, FaultFields.NODES));
      if (fields.get(FaultFields.LINKS) instanceof List<?> pairs) {
        pairs.forEach(pair -> links.add(List.copyOf(texts(pair))));
      }
      proven = Boolean.TRUE.equals(fields.get(FaultFields.PROVEN)) ? entry : null;
    } else if (!begins && entry.type() == EntryType.INVOKE) {
      ending = entry;
    } else if (!begins) {
      ended = entry;
      proven = fields.containsKey(Events.BYPASS) || wasInVain() ? null : proven;
    }
  }

  private static List<String> texts(Object pair) {
    return pair instanceof List<?> ends ? ends.stream().map(String::valueOf).toList() : List.of();
  }

  /** The invocation that begins the fault. */
  public Entry asked() {
    return asked;
  }

  /** The completion of {@link #asked}; null if the history ends first. */
  public @Nullable Entry begun() {
    return begun;
  }

  /** The invocation that ends the fault; null if there is none. */
  public @Nullable Entry ending() {
    return ending;
  }

  /** The completion of {@link #ending}; null if the history ends first. */
  public @Nullable Entry ended() {
    return ended;
  }

  /** The affected nodes, in the recorded order. */
  public List<String> nodes() {
    return List.copyOf(nodes);
  }

  /** The numbers of the clients that it was aimed at; empty for a fault of nodes. */
  public List<Integer> clients() {
    return FaultFields.clients(Events.fields(asked));
  }

  /** Its nodes in sorted order, or its clients, such as {@code client 2}. */
  List<String> targets() {
    return Stream.concat(nodes.stream().sorted(), clients().stream().map(it -> "client " + it))
        .toList();
  }

  /** Such as {@code pause of n1}. A reply can arrive long after the fault that delayed it. */
  public String text() {
    String targets = sides().orElse(String.join(", ", targets()));
    return Words.fault(kind, Events.fields(asked))
        + (targets.isEmpty() ? "" : " of " + targets)
        + (kind.equals(FaultKind.CLIENT_DELAY.word())
                && Events.fields(asked).get("delayMillis") instanceof Long millis
            ? " by " + millis + " ms"
            : "")
        + (proven == null ? " (not proven)" : "");
  }

  /** Such as {@code n1 and n2 from n3, n4 and n5}, if it cuts all links between two sides. */
  public Optional<String> sides() {
    List<String> near = nodes.stream().sorted().toList();
    List<String> far =
        links().stream()
            .map(List::getLast)
            .filter(it -> !near.contains(it))
            .distinct()
            .sorted()
            .toList();
    boolean whole =
        !links.isEmpty()
            && is(it -> it.effect() == Effect.CUTS)
            && links.size() == 2 * near.size() * far.size()
            && links().stream()
                .allMatch(it -> near.contains(it.get(0)) != near.contains(it.get(1)));
    return Optional.of(near)
        .filter(_ -> whole)
        .map(_ -> Words.list(near) + " from " + Words.list(far));
  }

  /** The time of {@link #ended}; {@link Long#MAX_VALUE} if the history ends first. */
  public long endedNanos() {
    return ended == null ? Long.MAX_VALUE : ended.time();
  }

  /** The affected links as [from, to] pairs, in the recorded order. */
  public List<List<String>> links() {
    return links.stream().filter(link -> link.size() == 2).toList();
  }

  /** Whether a probe showed it to be in effect, and no bypass was found later. */
  public boolean isProven() {
    return proven != null;
  }

  /** Whether this is a fault of the main group, and of a known kind with this property. */
  boolean is(Predicate<FaultKind> property) {
    return QualifiedName.isUnqualified(kind) && FaultKind.of(kind).filter(property).isPresent();
  }

  boolean isAction() {
    return ActionNames.isAction(kind);
  }

  boolean isCore() {
    return kind.equals(FaultKind.CORE.word());
  }

  /**
   * The guaranteed effect. A flapping cut, or a fault whose nodes return early, only weakens. It is
   * unknown how the main group depends on others, so a fault there may impair any node.
   */
  Effect effect() {
    boolean othersDown =
        !nodes.containsAll(Events.texts(Events.fields(asked), Events.STILL_DOWN))
            || (begun != null && Events.fields(begun).containsKey(Events.STILL_DOWN));
    if (proven == null || othersDown || !Collections.disjoint(nodes, otherNodes)) {
      return Effect.UNSETTLES;
    }
    Effect effect = FaultKind.of(kind).map(FaultKind::effect).orElse(Effect.UNSETTLES);
    Map<?, ?> fields = Events.fields(asked);
    boolean unsteady =
        fields.containsKey(Parameters.FLAP_MILLIS) || fields.containsKey(Parameters.EARLY);
    return unsteady && effect != Effect.UNSETTLES ? Effect.WEAKENS : effect;
  }

  /** The number of the fault's stretch, or 0. */
  public long stretch() {
    return Events.fields(asked).get(Parameters.STRETCH) instanceof Long number ? number : 0;
  }

  /** The planned fault's id, or -1. */
  public long id() {
    return Events.fields(asked).get(FaultFields.FAULT) instanceof Long number ? number : -1;
  }

  /** The damaged location as the nemesis recorded it, or empty. */
  Map<String, Object> damage() {
    Map<String, Object> damage = new TreeMap<>();
    if (begun != null) {
      Events.fields(begun).forEach((name, value) -> damage.put(String.valueOf(name), value));
      damage.keySet().removeIf(name -> !name.startsWith("damaged"));
    }
    return damage;
  }

  /** The earliest time of injection, after any wait for the fault's turn or trigger. */
  public long begunNanos() {
    long waited =
        begun != null && Events.fields(begun).get(Events.WAITED) instanceof Long millis
            ? millis
            : 0;
    return asked.time() + waited * 1_000_000;
  }

  /** Whether the fault definitely had no effect. */
  public boolean isNothing() {
    return begun != null
        && FaultWindows.nothingDone(begun)
        && (ended == null || FaultWindows.nothingDone(ended));
  }

  /** Whether it did not apply to the server, and the user had not named its kind. */
  boolean isDispensable() {
    Entry last = wasInVain() ? ended : begun;
    return last != null && Boolean.TRUE.equals(Events.fields(last).get(Events.OPTIONAL));
  }

  /** Whether its heal has shown that it never reached the server. */
  private boolean wasInVain() {
    return ended != null && Events.fields(ended).containsKey(FaultFields.IN_VAIN);
  }

  /** What the nemesis observed when it began the fault, or why it did not; empty if unknown. */
  String proof() {
    if (ended != null && Events.fields(ended).get(Events.BYPASS) instanceof String path) {
      return path;
    }
    Entry last = wasInVain() ? ended : begun;
    return last != null && Events.fields(last).get(FaultFields.PROOF) instanceof String text
        ? text
        : "";
  }

  /** Whether the cluster reported the fault as applied. */
  public boolean isApplied() {
    return begun != null && Boolean.TRUE.equals(Events.fields(begun).get(FaultFields.APPLIED));
  }

  /** Whether a probe showed it to be over. */
  public boolean isHealed() {
    return ended != null && Boolean.TRUE.equals(Events.fields(ended).get(FaultFields.PROVEN));
  }

  /** Whether it was seen to be over, or there was nothing to end. */
  public boolean isOver() {
    return isHealed() || (ended != null && FaultWindows.nothingDone(ended));
  }

  /** Whether the fault may have been in effect between an entry and a time. */
  boolean activeBetween(Entry from, long untilNanos) {
    Entry end = ended;
    return asked.time() <= untilNanos && (end == null || end.index() > from.index());
  }
}
