package dev.assay.workloads;

import dev.assay.checker.history.Entry;
import dev.assay.checker.history.EntryType;
import dev.assay.checker.revision.RevisionChecker;
import dev.assay.core.generator.Dice;
import dev.assay.core.generator.Generators;
import dev.assay.core.plan.Step;
import dev.assay.core.run.Seed;
import dev.assay.core.runner.WorkloadTracker;
import dev.assay.core.spi.Context;
import dev.assay.core.spi.Generator;
import dev.assay.core.spi.Operation;
import dev.assay.core.spi.Workload.Ability;
import dev.assay.workloads.BuiltInWorkload.Calls;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/**
 * Changes and reads a few keys of a store that numbers its changes, while {@link RevisionWatchers}
 * watch them. Most transactions are those of Kubernetes: create if absent, and update or delete if
 * unchanged. In the final phase, each node is read, written, watched and read again.
 */
public final class RevisionWorkload extends BuiltInWorkload {
  /** Reads of old revisions. */
  static final String OLD_READS = "old-reads";

  /** Reads within transactions that write. */
  static final String TXN_READS = "txn-reads";

  /** Values of up to {@link #LARGEST_VALUE} bytes. */
  static final String LARGE_VALUES = "large-values";

  /** No key is a prefix of another. */
  private static final List<String> KEYS = List.of("a0", "a1", "a2", "b0", "b1", "b2");

  private static final String MARKER = "z0";
  private static final List<String> PREFIXES = List.of("", "", "", "a", "b", "a0");
  private static final int LARGEST_VALUE = 64 << 10;
  private static final long LARGE_BYTES = 32 << 20;
  private static final int OLDEST_READ = 200;
  private static final int MOST_PUTS = 8;
  private static final Operation READ_ALL = range("", 0);

  public RevisionWorkload() {
    var draft = new WorkloadDescriptor.Draft("revisions", "put", "delete", "txn-if", "get");
    draft.description =
        "Change and read keys that have revisions, and watch them from any revision";
    draft.calls = Calls.REVISIONS;
    draft.needs =
        List.of("put", "delete", "txn-if", "range", "watch", "unwatch", "progress", "messages");
    draft.abilities = EnumSet.of(Ability.STRETCHES, Ability.CRASH_STATES);
    draft.keyRead = "get";
    draft.reads = List.of("get", "range");
    draft.extras = List.of(EMPTYING);
    draft.priority = 4;
    draft.features =
        Stream.concat(
                Stream.of(OLD_READS, TXN_READS, LARGE_VALUES), RevisionWatchers.FEATURES.stream())
            .toList();
    super(draft);
  }

  @Override
  public WorkloadTracker tracker() {
    return new RevisionWatchers(features());
  }

  @Override
  public Generator main(Seed seed, int concurrency) {
    return emptying(
        it -> it.f().equals("delete"),
        new Mix(new Dice(seed), features(), 0, LARGE_BYTES, new Known(0, Map.of())));
  }

  /** The second round of reads follows all of the first, so a node that lags shows it. */
  @Override
  public Generator finalReads(List<String> keys) {
    Generator read = Generators.eachNode(Generators.untilOk(READ_ALL));
    return Generators.phases(
        read,
        Generators.eachNode(Generators.untilOk(RevisionWorkload::mark)),
        Generators.eachNode(Generators.untilOk(new Operation(RevisionChecker.REPLAY, null, null))),
        read);
  }

  /** Gives the replay an event to wait for. The time and the slot make each value unique. */
  private static Generator.Next mark(Context context) {
    Generator done = Generators.sequence(List.of());
    if (context.free().isEmpty()) {
      return new Generator.Next.Pending(Long.MAX_VALUE, RevisionWorkload::mark);
    }
    int process = context.free().getFirst();
    long value = -(context.nowNanos() / 1_000 * 100 + process % 100);
    Operation put = new Operation("put", MARKER, Map.of("value", value));
    return new Generator.Next.Emit(put, process, context.nowNanos(), done);
  }

  private static Operation range(String prefix, long at) {
    return new Operation("range", null, Maps.fields("at", at, "prefix", prefix));
  }

  static String anyPrefix(RandomGenerator random) {
    return PREFIXES.get(random.nextInt(PREFIXES.size()));
  }

  /** Includes both ends. */
  static long logUniform(RandomGenerator random, long least, long most) {
    return Math.min(
        most, (long) (least * StrictMath.pow((most + 1.0) / least, random.nextDouble())));
  }

  /** The highest revision seen, and the keys that seem present, each with its last change. */
  private record Known(long revision, Map<String, Long> modified) {
    Known after(Entry done, Map<?, ?> result, long now) {
      Map<String, Long> keys = new TreeMap<>(modified);
      String branch = Boolean.FALSE.equals(result.get("succeeded")) ? "else" : "then";
      List<?> steps =
          result.get(branch) instanceof List<?> taken
              ? taken
              : List.of(List.of(done.f(), String.valueOf(done.key())));
      for (Object each : steps) {
        List<?> step = (List<?>) each;
        if (step.getFirst().equals("put")) {
          keys.put((String) step.get(1), now);
        } else if (step.getFirst().equals("delete")) {
          keys.remove((String) step.get(1));
        }
      }
      if (result.get("items") instanceof List<?> items
          && !(result.get("at") instanceof Long at && at > 0)) {
        String prefix = Objects.toString(result.get("prefix"), done.key());
        keys.keySet().removeIf(key -> key.startsWith(prefix));
        for (Object each : items) {
          if (each instanceof List<?> item && item.getLast() instanceof Long revision) {
            keys.put(item.getFirst().toString(), revision);
          }
        }
      }
      return new Known(Math.max(revision, now), keys);
    }
  }

  /** {@code largeBytes} bounds the size of the run's large values. */
  private record Mix(Dice dice, List<String> features, long value, long largeBytes, Known known)
      implements EagerGenerator {
    @Override
    public Step step(Context context, int process, RandomGenerator random) {
      String key = KEYS.get(random.nextInt(KEYS.size()));
      boolean large = features.contains(LARGE_VALUES) && largeBytes > 0 && random.nextInt(3) == 0;
      long size = large ? logUniform(random, 1 << 10, LARGEST_VALUE) : 0;
      int drawn = random.nextInt(20);
      Operation operation;
      if (drawn < 7) {
        Object put = large ? Maps.fields("size", size, "value", value) : Map.of("value", value);
        operation = new Operation("put", key, put);
      } else if (drawn < 11) {
        operation = new Operation("delete", present(key, random), null);
      } else if (drawn < 15) {
        operation = ifUnchanged(key, random);
      } else if (drawn < 17) {
        operation = transaction(key, steps(value, random), steps(value + MOST_PUTS / 2, random));
      } else {
        operation =
            drawn < 19 ? range(anyPrefix(random), at(random)) : new Operation("get", key, null);
      }
      long left = largeBytes - (drawn < 7 ? size : 0);
      return new Step(operation, new Mix(dice.next(), features, value + MOST_PUTS, left, known));
    }

    private String present(String other, RandomGenerator random) {
      List<String> keys = KEYS.stream().filter(known.modified::containsKey).toList();
      return keys.isEmpty() ? other : keys.get(random.nextInt(keys.size()));
    }

    private long at(RandomGenerator random) {
      return features.contains(OLD_READS) && known.revision > 0 && random.nextBoolean()
          ? Math.max(1, known.revision + 1 - logUniform(random, 1, OLDEST_READ))
          : 0;
    }

    private Operation ifUnchanged(String key, RandomGenerator random) {
      boolean delete = known.modified.containsKey(key) && random.nextBoolean();
      List<Object> change = delete ? List.of("delete", key) : List.of("put", key, value);
      return transaction(key, List.of(change), List.of(List.of("range", key, 0L)));
    }

    private Operation transaction(String key, List<?> then, List<?> otherwise) {
      long modified = known.modified.getOrDefault(key, 0L);
      return new Operation(
          "txn-if", key, Maps.fields("else", otherwise, "modified", modified, "then", then));
    }

    /** Changes two or three different keys. The put shows which branch an unknown outcome took. */
    private List<Object> steps(long first, RandomGenerator random) {
      List<String> keys = new ArrayList<>(KEYS);
      List<Object> steps = new ArrayList<>();
      for (int at = 0, count = 2 + random.nextInt(2); at < count; at++) {
        String key = keys.remove(random.nextInt(keys.size()));
        steps.add(
            at > 0 && random.nextBoolean()
                ? List.of("delete", key)
                : List.of("put", key, first + at));
      }
      if (features.contains(TXN_READS) && random.nextBoolean()) {
        steps.add(
            random.nextInt(steps.size() + 1), List.of("range", anyPrefix(random), at(random)));
      }
      return steps;
    }

    @Override
    public Generator after(Context context, int process, Entry entry) {
      return entry.type() == EntryType.OK
              && entry.value() instanceof Map<?, ?> result
              && result.get("revision") instanceof Long revision
          ? new Mix(dice, features, value, largeBytes, known.after(entry, result, revision))
          : this;
    }
  }
}
