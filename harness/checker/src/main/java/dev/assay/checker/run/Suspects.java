package dev.assay.checker.run;

import dev.assay.checker.history.Actor;
import dev.assay.checker.history.Entry;
import dev.assay.checker.history.Events;
import dev.assay.checker.verdict.Guarantee;
import dev.assay.checker.verdict.KnownThen;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Tells which faults may have led to a violation. */
public final class Suspects {
  /** These are broken by the clients in their proofs, whatever happens to the others. */
  private static final Set<String> OF_RIVALS = Set.of("mutual-exclusion", "one-leader", "permits");

  private final List<Entry> evidence;
  private final boolean ofRivals;
  private final long shownNanos;
  private final Set<Integer> clients;

  /**
   * Finds the suspects for a violation of the guarantee {@code name}.
   *
   * @param brokenLine the index of the line at which it was broken; -1 if that is the last
   */
  public Suspects(String name, List<Entry> evidence, long brokenLine, List<Entry> history) {
    this.evidence = evidence;
    this.ofRivals = OF_RIVALS.contains(name);
    // Other proofs may show their violation only through lines that follow the broken one.
    this.shownNanos =
        evidence.stream()
            .filter(it -> ofRivals && it.index() == brokenLine)
            .mapToLong(Entry::time)
            .findFirst()
            .orElse(evidence.stream().mapToLong(Entry::time).max().orElse(Long.MAX_VALUE));
    Set<String> keys =
        evidence.stream().map(Entry::key).filter(Objects::nonNull).collect(Collectors.toSet());
    Stream<Entry> involved =
        ofRivals || keys.isEmpty()
            ? evidence.stream()
            : history.stream().filter(it -> it.key() != null && keys.contains(it.key()));
    boolean all = !ofRivals && keys.isEmpty();
    this.clients = all ? Set.of() : clients(involved, Events.clients(history));
  }

  public static Suspects of(Guarantee broken, List<Entry> history) {
    long line =
        broken.known().stream()
            .filter(KnownThen::broken)
            .mapToLong(KnownThen::line)
            .max()
            .orElse(-1);
    return new Suspects(broken.name(), broken.evidence(), line, history);
  }

  private static Set<Integer> clients(Stream<Entry> lines, int slots) {
    return lines
        .map(it ->
            it.actor() instanceof Actor.Client(int process, _)
                ? (slots > 0 ? process % slots : process)
                : -1)
        .filter(it -> it >= 0)
        .collect(Collectors.toSet());
  }

  public List<Entry> evidence() {
    return evidence;
  }

  /** Whether the violation is that of two holders, or of too many. */
  public boolean areOfRivals() {
    return ofRivals;
  }

  /** When the violation showed. */
  public long shownNanos() {
    return shownNanos;
  }

  /** False for a fault that began after the violation, or that hit only uninvolved clients. */
  public boolean includes(RecordedFault fault) {
    return fault.begunNanos() <= shownNanos
        && (clients.isEmpty()
            || fault.clients().isEmpty()
            || !Collections.disjoint(clients, fault.clients()));
  }
}
