package dev.assay.workloads;

import dev.assay.core.generator.Dice;
import dev.assay.core.generator.Generators;
import dev.assay.core.run.Seed;
import dev.assay.core.spi.Context;
import dev.assay.core.spi.Convergence;
import dev.assay.core.spi.Coordination;
import dev.assay.core.spi.Generator;
import dev.assay.core.spi.Operation;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/**
 * A set to which unique numbers are added, each one once. Every addition that was acknowledged must
 * be in the final reads of every node.
 *
 * <p>A set as nodes: element n is the node {@code s<n / 10000>/e<n>}. The buckets keep each list of
 * names within what a client takes in one reply (1 MiB by ZooKeeper's default).
 *
 * <p>An addition creates one node and is tried once. A read is a {@code sync}, then the names of
 * all buckets one after the other: no snapshot, but elements never go away, so that it must hold
 * all whose addition was acknowledged before it began.
 *
 * @param eventual whether reads may lag, as in {@code set-full}; they then leave out the {@code
 *     sync}
 */
record SetWorkload(String name, NodePaths paths, boolean eventual) implements TreeWorkload {
  private static final long BUCKET_SIZE = 10_000;

  private static final String NAMES_ERROR = "the list of names was answered by";

  @Override
  public Generator main(Seed seed, int concurrency) {
    return new SetGenerator(new Dice(seed), 0, -1, -1);
  }

  @Override
  public Generator finalReads(List<String> keys) {
    return Generators.eachNode(TreeWorkload.untilOk(new Operation("read", null, null)));
  }

  @Override
  public Optional<Convergence> convergence() {
    return eventual ? Optional.of(new SetConvergence()) : Optional.empty();
  }

  @Override
  public void carryOut(Operation operation, Conversation conversation) {
    switch (operation.f()) {
      case "add" -> {
        if (!(operation.value() instanceof Long element) || element < 0) {
          throw new IllegalArgumentException("an element is a number from 0: " + operation);
        }
        add(element, conversation);
      }
      case "read" -> {
        if (eventual) {
          read(conversation);
        } else {
          conversation.sync(paths.root(), () -> read(conversation));
        }
      }
      default -> throw new IllegalArgumentException("a set cannot do " + operation);
    }
  }

  private void add(long element, Conversation conversation) {
    String bucket = paths.of("s" + element / BUCKET_SIZE);
    conversation.create(
        bucket + "/e" + element,
        Conversation.NOTHING,
        Coordination.Mode.PERSISTENT,
        "the addition");
  }

  private void read(Conversation conversation) {
    conversation.names(
        paths.root(),
        NAMES_ERROR,
        buckets -> {
          Stream<String> sorted = buckets.stream().filter(name -> name.startsWith("s")).sorted();
          readBuckets(sorted.iterator(), new ArrayList<>(), conversation);
        });
  }

  private void readBuckets(
      Iterator<String> left, List<Object> elements, Conversation conversation) {
    if (!left.hasNext()) {
      elements.sort(NumberText.ORDER);
      conversation.ok(elements, null);
      return;
    }
    conversation.names(
        paths.of(left.next()),
        NAMES_ERROR,
        found -> {
          found.forEach(name -> elements.add(NumberText.shown(name.substring(1))));
          readBuckets(left, elements, conversation);
        });
  }

  /**
   * Adds the numbers from 0, and now and then reads. A read answers with all elements, so that
   * reads come at growing distances: their number grows with the logarithm of the time, and the
   * history stays small.
   *
   * @param readAtNanos when the next read is due; -1 before the first operation
   */
  record SetGenerator(Dice dice, long nextElement, long startedAtNanos, long readAtNanos)
      implements Eager {
    private static final long FIRST_READ_NANOS = 1_000_000_000;

    /** Each read comes when the time since the start is a quarter longer than at the one before. */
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
