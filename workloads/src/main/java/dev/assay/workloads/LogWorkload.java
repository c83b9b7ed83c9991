package dev.assay.workloads;

import dev.assay.checker.history.Entry;
import dev.assay.checker.history.EntryType;
import dev.assay.core.generator.Dice;
import dev.assay.core.generator.Generators;
import dev.assay.core.run.Seed;
import dev.assay.core.spi.Context;
import dev.assay.core.spi.Generator;
import dev.assay.core.spi.Generator.Next;
import dev.assay.core.spi.Operation;
import dev.assay.workloads.BuiltInWorkload.Calls;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.random.RandomGenerator;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * Sends unique numbers to a few logs, and polls them.
 *
 * <p>A consumer never starts beyond what has been polled, so the polls cover a prefix of each log.
 * In the final phase, each node's client sends one more message to each log, and polls from the
 * start until it has seen these.
 */
public abstract class LogWorkload extends BuiltInWorkload {
  /** The name of the workload with transactions. */
  public static final String TRANSACTIONAL = "kafka-txn";

  private static final String ASSIGN = "assign";
  private static final String SEND = "send";
  private static final String POLL = "poll";
  private static final String TXN = "txn";
  private static final int LOGS = 4;
  private static final int MOST_STEPS = 4;
  private static final int MOST_REREAD = 20;
  private static final int ASSIGN_EVERY = 50;
  private static final int ABORT_EVERY = 10;
  private static final Operation ONE_POLL = new Operation(POLL, null, List.of(List.of(POLL)));

  private final String sending;

  private LogWorkload(WorkloadDescriptor.Draft draft, String sending, String call) {
    draft.valueBytes = MESSAGE_BYTES;
    draft.calls = Calls.LOG;
    draft.needs = List.of(ASSIGN, POLL, call);
    draft.reads = List.of(ASSIGN, POLL);
    draft.afterCrash =
        toLatestKeys(
            "",
            (_, value) ->
                new Operation(sending, null, List.of(List.of(SEND, value % LOGS, value))));
    super(draft);
    this.sending = sending;
  }

  /** The workload {@code kafka}. */
  public static final class Plain extends LogWorkload {
    public Plain() {
      var draft = new WorkloadDescriptor.Draft("kafka", SEND, POLL);
      draft.description =
          "Send messages to Kafka-style logs and poll them, and poll everything at the end";
      super(draft, SEND, SEND);
    }
  }

  /** The workload {@code kafka-txn}. */
  public static final class Transactional extends LogWorkload {
    public Transactional() {
      var draft = new WorkloadDescriptor.Draft(TRANSACTIONAL, TXN, POLL);
      draft.description = "Like kafka, but in transactions, some of which abort";
      super(draft, TXN, "txn-log");
    }
  }

  @Override
  public Generator main(Seed seed, int concurrency) {
    return new Mix(new Dice(seed), sending, 0, Map.of(), Set.of());
  }

  @Override
  public Generator finalReads(List<String> keys) {
    return Generators.eachNode(
        Generators.concat(
            LongStream.range(0, LOGS)
                .<Generator>mapToObj(log -> new Drain(sending, log, Drain.Stage.MARK, 0, 0, false))
                .toList()));
  }

  /** The pairs of offset and message that a successful operation polled from a log. */
  private static Stream<List<?>> polled(Entry completion, long log) {
    List<?> steps = completion.value() instanceof List<?> list ? list : List.of();
    return steps.stream()
        .<List<?>>mapMulti((each, pairs) -> {
          if (each instanceof List<?> step
              && step.getLast() instanceof Map<?, ?> logs
              && logs.get(Long.toString(log)) instanceof List<?> messages) {
            messages.forEach(pair -> pairs.accept((List<?>) pair));
          }
        });
  }

  private static long reached(Entry completion, long log, long before) {
    return polled(completion, log)
        .mapToLong(pair -> (Long) pair.getFirst())
        .reduce(before, Math::max);
  }

  /**
   * {@code offsets} has each log's highest polled offset, and {@code assigned} the processes that
   * can poll.
   */
  private record Mix(
      Dice dice, String sending, long nextValue, Map<Long, Long> offsets, Set<Integer> assigned)
      implements EagerGenerator {
    @Override
    public Step step(Context context, int process, RandomGenerator random) {
      Generator after = new Mix(dice.next(), sending, nextValue + MOST_STEPS, offsets, assigned);
      if (!assigned.contains(process) || random.nextInt(ASSIGN_EVERY) == 0) {
        Map<String, Long> starts = new TreeMap<>();
        random
            .longs(2, 0, LOGS)
            .forEach(log ->
                starts.put(
                    Long.toString(log),
                    Math.max(0, offsets.getOrDefault(log, 0L) - random.nextInt(MOST_REREAD))));
        return new Step(ASSIGN, starts, after);
      }
      return random.nextInt(3) == 0
          ? new Step(ONE_POLL, after)
          : new Step(sending, steps(random), after);
    }

    /** At least one step is a send, so that no transaction succeeds without a server. */
    private List<Object> steps(RandomGenerator random) {
      int count = sending.equals(TXN) ? 1 + random.nextInt(MOST_STEPS) : 1;
      int certain = random.nextInt(count);
      List<Object> steps = new ArrayList<>();
      for (int at = 0; at < count; at++) {
        steps.add(
            at != certain && random.nextInt(3) == 0
                ? List.of(POLL)
                : List.of(SEND, random.nextLong(LOGS), nextValue + at));
      }
      if (sending.equals(TXN) && random.nextInt(ABORT_EVERY) == 0) {
        steps.add(List.of("abort"));
      }
      return steps;
    }

    @Override
    public Generator after(Context context, int process, Entry entry) {
      if (entry.type() != EntryType.OK && entry.type() != EntryType.INFO) {
        return this;
      }
      Set<Integer> ready = new TreeSet<>(assigned);
      Map<Long, Long> highest = new TreeMap<>(offsets);
      if (entry.type() == EntryType.INFO) {
        ready.remove(process);
      } else {
        ready.add(process);
        for (long log = 0; log < LOGS; log++) {
          highest.put(log, reached(entry, log, offsets.getOrDefault(log, 0L)));
        }
      }
      return new Mix(dice, sending, nextValue, highest, ready);
    }
  }

  /**
   * Sends a {@code marker} to a log, and polls up to it. A new process continues at {@code offset}.
   */
  private record Drain(
      String sending, long log, Stage stage, long marker, long offset, boolean open)
      implements ClientGenerator {
    /** Markers are negative, and each process has this many. */
    private static final long MARKERS = 1_000_000;

    enum Stage {
      MARK,
      SEEK,
      READ,
      DONE
    }

    @Override
    public Next next(Context context) {
      if (stage == Stage.DONE) {
        return new Next.Exhausted();
      }
      if (open || context.free().isEmpty()) {
        return new Next.Pending(Long.MAX_VALUE, this);
      }
      int process = context.free().getFirst();
      long sent = stage == Stage.MARK ? marker % MARKERS - 1 - process * MARKERS : marker;
      Operation operation =
          switch (stage) {
            case MARK -> new Operation(sending, null, List.of(List.of(SEND, log, sent)));
            case SEEK -> new Operation(ASSIGN, null, Map.of(Long.toString(log), offset));
            case READ, DONE -> ONE_POLL;
          };
      return new Next.Emit(
          operation,
          process,
          context.nowNanos(),
          new Drain(sending, log, stage, sent, offset, true));
    }

    @Override
    public Generator after(Context context, int process, Entry entry) {
      if (!open || !entry.type().completes()) {
        return this;
      }
      if (entry.type() != EntryType.OK) {
        boolean replaced = entry.type() == EntryType.INFO && stage == Stage.READ;
        return new Drain(sending, log, replaced ? Stage.SEEK : stage, marker, offset, false);
      }
      boolean seen = polled(entry, log).anyMatch(pair -> pair.getLast().equals(marker));
      Stage next = stage == Stage.MARK ? Stage.SEEK : seen ? Stage.DONE : Stage.READ;
      return new Drain(sending, log, next, marker, reached(entry, log, offset), false);
    }
  }
}
