package dev.assay.core.steer;

import dev.assay.core.fault.Activity;
import dev.assay.core.view.ClusterView;
import dev.assay.core.view.Elections;
import dev.assay.core.view.Reachability;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Picks the <em>events</em> from what the nodes do: the messages and disk calls that are not
 * routine. A {@linkplain ActivityShapes shape} is routine once a node has repeated it without a
 * cause, as it does with heartbeats. Confined to the driver.
 */
public final class NodeEvents {
  /**
   * Repetitions count if they are this far apart, and no client or fault has acted between them.
   */
  private static final long LEAST_PERIOD_NANOS = 20_000_000;

  private static final int REPETITIONS = 2;

  /** After this long without it, a routine shape is an event on its link once. */
  private static final long LONGEST_PERIOD_NANOS = 1_100_000_000;

  private static final int MOST_SHAPES = 20_000;

  private final ClusterView view;
  private final Elections elections;
  private final ActivityShapes shapes = new ActivityShapes();
  private final Map<Source, Last> recent = new LinkedHashMap<>();
  private final Set<Integer> routine = new TreeSet<>();
  private final LongSupplier operations;
  private final Map<String, String> lastPeers = new TreeMap<>();

  private final Runnable occurred;
  private String actor = "";
  private String peer = "";
  private long replacements;
  private long compactions;
  private long missedCompactions;
  private long compactionWrites;
  private boolean datagrams;

  /** The steps that have completed. */
  private int steps;

  /** The events that a watch still waits for; -1 if none is set. */
  private int left = -1;

  private Predicate<Activity> counted = _ -> true;

  private record Source(String node, String peer, int shape) {}

  private record Last(long nanos, long causes, int repetitions) {}

  /** {@code operations} counts the clients' invocations. */
  NodeEvents(ClusterView view, Elections elections, LongSupplier operations, Runnable occurred) {
    this.operations = operations;
    this.elections = elections;
    this.view = view;
    this.occurred = occurred;
  }

  void stepCompleted() {
    steps++;
  }

  /** Watches for the event with this number, counted from now. */
  void watch(int number) {
    watch(number, _ -> true);
  }

  void watch(int number, Predicate<Activity> which) {
    left = number;
    counted = which;
  }

  void unwatch() {
    left = -1;
  }

  boolean hasOccurred() {
    return left == 0;
  }

  /** How many files the nodes have renamed or deleted. */
  long replacements() {
    return replacements;
  }

  /** Counts a wait for a snapshot. */
  void awaitedCompaction(boolean came, long writes) {
    compactionWrites += writes;
    compactions += came ? 1 : 0;
    missedCompactions += came ? 0 : 1;
  }

  /** Returns whether this is the event that is watched for. */
  boolean accept(Activity activity) {
    if (!view.voters().contains(activity.node())) {
      return false;
    }
    shapes.add(activity);
    replacements += activity.kind() == Activity.Kind.REPLACEMENT ? 1 : 0;
    datagrams |= activity.kind() == Activity.Kind.DATAGRAM;
    boolean line = activity.kind() == Activity.Kind.LOG_LINE;
    if (isRoutine(activity) || !(line || hasEffect(activity))) {
      return false;
    }
    elections.stirred(activity.node());
    if (line) {
      return false;
    }

    if (activity.isMessage()) {
      lastPeers.put(activity.node(), activity.peer());
      lastPeers.put(activity.peer(), activity.node());
    }
    if (left <= 0 || !counted.test(activity)) {
      return false;
    }
    actor = activity.node();
    peer = lastPeers.getOrDefault(actor, "");
    if (--left == 0) {
      occurred.run();
    }
    return left == 0;
  }

  private boolean isRoutine(Activity activity) {
    if (recent.size() >= MOST_SHAPES) {
      recent.clear();
      routine.clear();
    }
    long now = view.driver().now();
    Source source = new Source(activity.node(), activity.peer(), shapes.of(activity));
    long causes = steps + operations.getAsLong();
    Last last = recent.getOrDefault(source, new Last(-LONGEST_PERIOD_NANOS, -1, 0));
    boolean uncaused =
        last.causes == causes && now - last.nanos >= LEAST_PERIOD_NANOS && view.isLed();
    recent.put(source, new Last(now, causes, uncaused ? last.repetitions + 1 : 0));
    if (uncaused && last.repetitions + 1 >= REPETITIONS) {
      routine.add(source.shape);
    }
    return routine.contains(source.shape) && now - last.nanos < LONGEST_PERIOD_NANOS;
  }

  /** What a fault already keeps from the other nodes is no moment for another. */
  private boolean hasEffect(Activity activity) {
    Reachability reach = view.reach();
    return activity.isMessage()
        ? reach.delivers(activity.node(), activity.peer())
        : reach.reachesQuorum(activity.node());
  }

  /**
   * The voters in the order actor, peer and others. They belong to the last event that a watch has
   * counted; before any, the actor is the leader.
   */
  public List<String> cast() {
    List<String> voters = view.voters();
    return Stream.concat(Stream.of(actor, peer, view.leader()), voters.stream())
        .filter(voters::contains)
        .distinct()
        .toList();
  }

  public NodeTraits traits() {
    return new NodeTraits(compactions, missedCompactions, compactionWrites, datagrams);
  }
}
