package dev.assay.workloads;

import dev.assay.core.generator.Dice;
import dev.assay.core.generator.Generators;
import dev.assay.core.run.Seed;
import dev.assay.core.runner.WorkloadTracker;
import dev.assay.core.spi.Context;
import dev.assay.core.spi.Coordination;
import dev.assay.core.spi.Generator;
import dev.assay.core.spi.Operation;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/**
 * Adds unique numbers to a set. Every acknowledged element must be in every node's final read.
 * Element n is the node {@code s<n / 10000>/e<n>}; the buckets keep each list of names within a
 * client's reply limit (1 MiB by default in ZooKeeper).
 *
 * <p>An add tries once to create its node. A read lists the buckets in turn after a {@code sync}.
 * That is not a snapshot, but elements are never removed, so it must contain all that were
 * acknowledged before it began. If {@code relaxed} ({@code set-full}), reads skip the {@code sync}
 * and may lag.
 */
public class SetWorkload extends BuiltInWorkload {
  private static final long BUCKET_SIZE = 10_000;

  private static final String NAMES_ERROR = "listing the children returned";

  public SetWorkload() {
    var draft = new WorkloadDescriptor.Draft("set", "add", "read");
    draft.description =
        "Add unique elements to a set, and read the whole set at the end; finds lost writes";
    draft.abilities = EnumSet.of(Ability.STRETCHES, Ability.CRASH_STATES);
    this(draft);
  }

  private SetWorkload(WorkloadDescriptor.Draft draft) {
    draft.valueBytes = ELEMENT_BYTES;
    draft.calls = Calls.DATA;
    draft.needs = List.of("elements", "add");
    super(draft);
  }

  /** The workload {@code set-full}. */
  public static final class Full extends SetWorkload {
    public Full() {
      var draft = new WorkloadDescriptor.Draft("set-full", "add", "read");
      draft.description =
          "Like set, but for eventually consistent stores, whose reads may be stale";
      draft.relaxed = true;
      // Only with its own writes does a recovery wait for the tracker.
      draft.abilities = Set.of(Ability.STRETCHES);
      draft.afterCrash = toLatestKeys("", (_, element) -> new Operation("add", null, element));
      super(draft);
    }
  }

  @Override
  public Generator main(Seed seed, int concurrency) {
    return new SetGenerator(new Dice(seed), 0, -1, -1);
  }

  @Override
  public Generator finalReads(List<String> keys) {
    return Generators.eachNode(Generators.untilOk(new Operation("read", null, null)));
  }

  @Override
  public WorkloadTracker tracker() {
    return descriptor.relaxed() ? new SetConvergence() : WorkloadTracker.NONE;
  }

  @Override
  void execute(Operation operation, Conversation conversation) {
    switch (operation.f()) {
      case "add" -> {
        if (!(operation.value() instanceof Long element) || element < 0) {
          throw new IllegalArgumentException("an element must be a number >= 0: " + operation);
        }
        add(element, conversation);
      }
      case "read" -> {
        if (descriptor.relaxed()) {
          read(conversation);
        } else {
          conversation.sync(conversation.paths.root(), () -> read(conversation));
        }
      }
      default -> throw new IllegalArgumentException("unknown set operation: " + operation);
    }
  }

  private void add(long element, Conversation conversation) {
    String bucket = conversation.paths.of("s" + element / BUCKET_SIZE);
    conversation.create(
        bucket + "/e" + element,
        Conversation.NOTHING,
        Coordination.Mode.PERSISTENT,
        "the addition");
  }

  private void read(Conversation conversation) {
    conversation.names(
        conversation.paths.root(),
        NAMES_ERROR,
        buckets -> {
          Stream<String> sorted = buckets.stream().filter(name -> name.startsWith("s")).sorted();
          readBuckets(sorted.iterator(), new ArrayList<>(), conversation);
        },
        // A server that has lost the folder has lost every element.
        () -> conversation.ok(List.of(), null));
  }

  private void readBuckets(
      Iterator<String> left, List<Object> elements, Conversation conversation) {
    if (!left.hasNext()) {
      elements.sort(NumberText.ORDER);
      conversation.ok(elements, null);
      return;
    }
    conversation.names(
        conversation.paths.of(left.next()),
        NAMES_ERROR,
        found -> {
          found.forEach(name -> elements.add(NumberText.shown(name.substring(1))));
          readBuckets(left, elements, conversation);
        });
  }

  /**
   * Adds the numbers from 0, and occasionally reads. A read returns all elements, so reads are
   * spaced exponentially to keep the history small. {@code readAtNanos} is when the next read is
   * due, or -1 before the first operation.
   */
  record SetGenerator(Dice dice, long nextElement, long startedAtNanos, long readAtNanos)
      implements EagerGenerator {
    private static final long FIRST_READ_NANOS = 1_000_000_000;

    /** The factor by which the time since the start grows from one read to the next. */
    private static final double GROWTH = 1.25;

    @Override
    public Step step(Context context, int process, RandomGenerator random) {
      long now = context.nowNanos();
      long started = startedAtNanos < 0 ? now : startedAtNanos;
      long readAt = readAtNanos < 0 ? now + FIRST_READ_NANOS : readAtNanos;
      if (now >= readAt) {
        long nextRead = started + FIRST_READ_NANOS + (long) (GROWTH * (now - started));
        return new Step(
            "read", null, new SetGenerator(dice.next(), nextElement, started, nextRead));
      }
      return new Step(
          "add", nextElement, new SetGenerator(dice.next(), nextElement + 1, started, readAt));
    }
  }
}
