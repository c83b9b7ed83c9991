package dev.assay.checker.run;

import dev.assay.checker.history.Actor;
import dev.assay.checker.history.Entry;
import dev.assay.checker.history.EntryType;
import dev.assay.checker.history.Events;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What a run with a single client cannot test. With more clients, the built-in workloads use each
 * key through several nodes.
 */
public final class Rivals {
  private static final String REMEDY = "; use --concurrency 2 or more";

  /** The operations that ask for something exclusive. */
  private static final List<String> GRANTS = List.of("acquire", "lead");

  private Rivals() {}

  /** Whether a run like this one, but with a single client, might lack a verdict. */
  public static boolean areNeeded(List<Entry> history) {
    Map<?, ?> run = Events.run(history);
    long finalPhase = Events.finalPhase(history);
    return run.containsKey(Events.LEASE)
        || excludes(history)
        || (Events.texts(run, "nodes").size() > 1
            && invocations(history).noneMatch(it -> it.index() > finalPhase));
  }

  private static boolean excludes(List<Entry> history) {
    return invocations(history).anyMatch(it -> GRANTS.contains(it.f()));
  }

  /** Final reads have a client for each node, so they test replication in any run. */
  static Optional<String> gap(List<Entry> history) {
    Map<?, ?> run = Events.run(history);
    if (!(run.get("concurrency") instanceof Number clients) || clients.longValue() > 1) {
      return Optional.empty();
    }
    if (excludes(history)) {
      return Optional.of("a single client has no rival, so exclusion was not tested" + REMEDY);
    }
    boolean alone = invocations(history).map(Entry::node).distinct().count() == 1;
    return alone && Events.texts(run, "nodes").size() > 1
        ? Optional.of("all operations used one node, so replication was not tested" + REMEDY)
        : Optional.empty();
  }

  private static Stream<Entry> invocations(List<Entry> history) {
    return history.stream()
        .filter(it -> it.actor() instanceof Actor.Client && it.type() == EntryType.INVOKE);
  }
}
