package dev.assay.checker.run;

import dev.assay.checker.history.Actor;
import dev.assay.checker.history.Entry;
import dev.assay.checker.history.EntryType;
import dev.assay.checker.history.Events;
import dev.assay.checker.history.OperationRecord;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The state of a run at the moment a fault struck.
 *
 * @param fault the planned fault's id
 * @param nanos when the injection began, relative to the first client operation
 * @param feltNanos the delay until it killed the first of its nodes; 0 if it killed none
 * @param leader the last observed leader if it was still running, or empty
 * @param open the number of client operations pending at the affected {@code nodes}
 * @param damage the damaged file and byte, as the nemesis recorded them, or empty
 * @param last the client entry just before the fault took effect; null if none was close
 * @param sinceNanos the time from that entry until the fault took effect
 */
public record FaultStrike(
    long fault,
    String kind,
    long nanos,
    long feltNanos,
    List<String> nodes,
    String leader,
    int open,
    Map<String, Object> damage,
    @Nullable Entry last,
    long sinceNanos) {
  /** Entries longer than this before a fault are unrelated to it. */
  private static final long NEAR_NANOS = 100_000_000;

  /** A response sent before a node died may arrive this much later. */
  private static final long TOLD_LATE_NANOS = 20_000_000;

  public FaultStrike {
    nodes = List.copyOf(nodes);
    damage = Map.copyOf(damage);
  }

  /**
   * All faults that struck, in the order they took effect. A nearby entry of {@code evidence},
   * which shows a violation, is preferred as {@code last}.
   */
  public static List<FaultStrike> all(List<Entry> history, Collection<Entry> evidence) {
    List<RecordedFault> faults = new ArrayList<>(RecordedFault.all(history));
    faults.removeIf(fault -> fault.isNothing() || fault.nodes.isEmpty());
    List<Entry> lines = faults.isEmpty() ? List.of() : clientsLines(history);
    if (lines.isEmpty()) {
      return List.of();
    }
    List<Entry> deaths = Events.of(history, Events.DIED).toList();
    List<Entry> leaders = Events.of(history, Events.LEADER).toList();
    faults.sort(Comparator.comparingLong(fault -> felt(fault, deaths)));
    Set<Long> telling = new TreeSet<>(evidence.stream().map(Entry::index).toList());
    Map<Long, Entry> open = new HashMap<>();
    int next = 0;
    List<FaultStrike> strikes = new ArrayList<>();
    for (RecordedFault fault : faults) {
      long felt = felt(fault, deaths);
      while (next < lines.size() && lines.get(next).time() <= felt) {
        Entry line = lines.get(next++);
        open.compute(line.op(), (_, _) -> line.type() == EntryType.INVOKE ? line : null);
      }
      List<String> nodes = fault.nodes.stream().sorted().toList();
      @Nullable Entry last = last(lines, felt, nodes, telling);
      strikes.add(
          new FaultStrike(
              fault.id(),
              fault.kind,
              fault.begunNanos() - lines.getFirst().time(),
              felt - fault.begunNanos(),
              nodes,
              leader(leaders, deaths, felt),
              (int) open.values().stream().filter(line -> nodes.contains(line.node())).count(),
              fault.damage(),
              last,
              last == null ? 0 : Math.max(0, felt - last.time())));
    }
    return List.copyOf(strikes);
  }

  /** The clients' invocations and completions since the main phase began. */
  private static List<Entry> clientsLines(List<Entry> history) {
    long main =
        Events.of(history, Events.PHASE)
            .filter(phase -> "main".equals(phase.value()))
            .mapToLong(Entry::index)
            .findFirst()
            .orElse(Long.MAX_VALUE);
    return history.stream()
        .filter(line -> line.index() > main && line.type() != EntryType.EVENT)
        .filter(line -> line.actor() instanceof Actor.Client)
        .toList();
  }

  private static @Nullable Entry last(
      List<Entry> lines, long felt, List<String> nodes, Set<Long> telling) {
    List<Entry> near = new ArrayList<>();
    int end = AnsweredOperations.prefix(lines, line -> line.time() <= felt + TOLD_LATE_NANOS);
    for (Entry line : lines.subList(0, end).reversed()) {
      if (line.time() < felt - NEAR_NANOS) {
        break;
      }
      if (line.type() != EntryType.INFO && line.node() != null) {
        near.add(line);
      }
    }
    near.sort(Comparator.comparingLong(line -> Math.abs(felt - line.time())));
    return Stream.concat(
            near.stream().filter(line -> telling.contains(line.index())),
            near.stream()
                .filter(line -> nodes.contains(line.node()))
                .filter(line -> line.time() <= felt))
        .findFirst()
        .orElse(null);
  }

  /** When the fault first killed one of its nodes, or else when its injection began. */
  private static long felt(RecordedFault fault, List<Entry> deaths) {
    Entry proven = fault.proven;
    long from = fault.begunNanos();
    return since(deaths, from)
        .takeWhile(died -> proven == null || died.time() <= proven.time())
        .filter(died -> fault.nodes.contains(String.valueOf(died.actor())))
        .mapToLong(Entry::time)
        .findFirst()
        .orElse(from);
  }

  private static String leader(List<Entry> leaders, List<Entry> deaths, long untilNanos) {
    int earlier = AnsweredOperations.prefix(leaders, each -> each.time() < untilNanos);
    if (earlier == 0) {
      return "";
    }
    Entry seen = leaders.get(earlier - 1);
    boolean dead =
        since(deaths, seen.time())
            .takeWhile(died -> died.time() < untilNanos)
            .anyMatch(died -> died.index() > seen.index() && died.actor().equals(seen.actor()));
    return dead ? "" : seen.actor().toString();
  }

  private static Stream<Entry> since(List<Entry> events, long nanos) {
    int earlier = AnsweredOperations.prefix(events, each -> each.time() < nanos);
    return events.subList(earlier, events.size()).stream();
  }

  /** A human-readable sentence without a final period. */
  public String told() {
    StringBuilder text =
        new StringBuilder(leader.isEmpty() ? "no node was leader" : leader + " was leader");
    text.append(", and ").append(open).append(open == 1 ? " operation was" : " operations were");
    text.append(" in flight at ").append(String.join(", ", nodes));
    if (last != null) {
      text.append(String.format(Locale.ROOT, "; %.1f ms earlier, ", sinceNanos / 1e6));
      text.append(
          last.type() == EntryType.INVOKE
              ? "a client had sent " + last.f() + " to " + last.node()
              : Objects.requireNonNullElse(new OperationRecord(last, last).server(), "a node")
                  + " had answered "
                  + last.f());
    }
    return text.toString();
  }
}
