package dev.assay.workloads;

import dev.assay.checker.history.Entry;
import dev.assay.checker.history.EntryType;
import dev.assay.core.generator.Dice;
import dev.assay.core.run.Seed;
import dev.assay.core.spi.Context;
import dev.assay.core.spi.Generator;
import dev.assay.core.spi.Operation;
import java.util.List;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/**
 * Replaces some operations of a register workload by those on further keys, which are written,
 * deleted, read and written again. Deleting the workload's other keys would hide their lost writes.
 *
 * <p>A few of these keys exist at any moment, and are deleted soon, so a node that is away misses
 * the delete of a key that it has. A deleted key stays absent for much longer, and some for good.
 *
 * <p>A key has one change at a time, and none after an unknown outcome, which keeps its history
 * easy to check. Without updates, as after a crash, there are only writes to new keys, and reads.
 *
 * @param present the keys whose last change is an acknowledged write
 * @param absent the other keys that may be changed
 * @param keys how many keys were used so far
 */
record DeletedKeys(
    Dice dice, Generator others, List<String> present, List<String> absent, long keys)
    implements Generator {
  private static final String PREFIX = "d";

  /** One in this many operations is on these keys. */
  private static final int SHARE = 3;

  /** On average, half as many keys are present. */
  private static final int MAX_PRESENT = 6;

  /** A deleted key stays absent while about this many others are written. */
  private static final int MAX_ABSENT = 16;

  /**
   * With N keys so far, a deleted key is left for good with a chance of this many in N. The keys
   * thus grow only with the square root of a run's length, and the final reads can cover them.
   */
  private static final int LEFT = 8;

  DeletedKeys(Seed seed, Generator others) {
    this(new Dice(seed), others, List.of(), List.of(), 0);
  }

  @Override
  public Next next(Context context) {
    RandomGenerator random = dice.random();
    return switch (others.next(context)) {
      case Next.Exhausted exhausted -> exhausted;
      case Next.Pending(long retryAt, Generator after) -> new Next.Pending(retryAt, rolled(after));
      case Next.Emit usual when random.nextInt(SHARE) > 0 -> usual.then(rolled(usual.after()));
      case Next.Emit usual ->
          keys > 0 && random.nextBoolean() ? read(usual, random) : change(usual, random);
    };
  }

  private Generator rolled(Generator after) {
    return new DeletedKeys(dice.next(), after, present, absent, keys);
  }

  private Next read(Next.Emit usual, RandomGenerator random) {
    String key =
        absent.isEmpty() || random.nextBoolean()
            ? PREFIX + random.nextLong(keys)
            : absent.get(random.nextInt(absent.size()));
    return instead(usual, new Operation("read", key, null), keys);
  }

  private Next change(Next.Emit usual, RandomGenerator random) {
    // The first keys go sooner, so that even a run of a dozen writes has a delete.
    int deleted = random.nextInt(Math.clamp(keys, 1, MAX_PRESENT));
    if (deleted < present.size()) {
      return instead(usual, new Operation("delete", present.get(deleted), null), keys);
    }
    int written = random.nextInt(MAX_ABSENT);
    Operation fresh = new Operation("write", PREFIX + keys, dice.rolls());
    if (written >= absent.size()) {
      return instead(usual, fresh, keys + 1);
    }
    String old = absent.get(written);
    return random.nextLong(keys) < LEFT
        ? withoutKey(old).instead(usual, fresh, keys + 1)
        : instead(usual, new Operation("write", old, dice.rolls()), keys);
  }

  /** The key of a change is in neither list until the change completes. */
  private Next instead(Next.Emit usual, Operation operation, long keysAfter) {
    DeletedKeys rest =
        operation.f().equals("read") ? this : withoutKey(BuiltInWorkload.key(operation));
    Generator after = new DeletedKeys(dice.next(), others, rest.present, rest.absent, keysAfter);
    return new Next.Emit(operation, usual.process(), usual.atNanos(), after);
  }

  private DeletedKeys withoutKey(String key) {
    return new DeletedKeys(dice, others, minus(present, key), minus(absent, key), keys);
  }

  private static List<String> minus(List<String> all, String key) {
    return all.stream().filter(each -> !each.equals(key)).toList();
  }

  private static List<String> plus(List<String> all, String key) {
    return Stream.concat(all.stream(), Stream.of(key)).toList();
  }

  @Override
  public Generator update(Context context, Entry entry) {
    String key = entry.key();
    if (key == null || !key.startsWith(PREFIX)) {
      return new DeletedKeys(dice, others.update(context, entry), present, absent, keys);
    }
    boolean ok = entry.type() == EntryType.OK;
    if (entry.f().equals("read") || !(ok || entry.type() == EntryType.FAIL)) {
      return this;
    }
    return ok == entry.f().equals("write")
        ? new DeletedKeys(dice, others, plus(present, key), absent, keys)
        : new DeletedKeys(dice, others, present, plus(absent, key), keys);
  }
}
