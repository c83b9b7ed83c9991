package dev.assay.workloads;

import dev.assay.checker.history.Actor;
import dev.assay.checker.history.Entry;
import dev.assay.core.generator.Dice;
import dev.assay.core.generator.Generators;
import dev.assay.core.run.Seed;
import dev.assay.core.spi.Client;
import dev.assay.core.spi.Context;
import dev.assay.core.spi.Coordination;
import dev.assay.core.spi.Generator;
import dev.assay.core.spi.Operation;
import dev.assay.core.spi.Workload;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.function.LongFunction;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/** The common parts of workloads on the tree of a coordination service. */
interface TreeWorkload extends Workload {
  /** The expected version of an unconditional change. */
  int ANY_VERSION = -1;

  NodePaths paths();

  /** Executes one client operation. */
  void carryOut(Operation operation, Conversation conversation);

  @Override
  default Client client(Coordination session) {
    return new SessionClient(session, paths(), this::carryOut, _ -> {});
  }

  /** An operation's key, which must be present. */
  static String key(Operation operation, String what) {
    String key = operation.key();
    if (key == null) {
      throw new IllegalArgumentException(what + " needs a key: " + operation);
    }
    return key;
  }

  /** An operation's numeric value; {@code rule} is the error message if it is not a number. */
  static long value(Operation operation, String rule) {
    if (operation.value() instanceof Long number) {
      return number;
    }
    throw new IllegalArgumentException(rule + ": " + operation);
  }

  /** A numeric field of an operation's value. */
  static long number(Operation operation, String field) {
    if (operation.value() instanceof Map<?, ?> map && map.get(field) instanceof Long number) {
      return number;
    }
    throw new IllegalArgumentException("the field %s is missing in %s".formatted(field, operation));
  }

  /** A generator whose state follows the entries of clients. */
  interface OfClients extends Generator {
    /** The generator after an entry of this process. */
    default Generator after(Context context, int process, Entry entry) {
      return this;
    }

    @Override
    default Generator update(Context context, Entry entry) {
      return entry.actor() instanceof Actor.Client(int process)
          ? after(context, process, entry)
          : this;
    }
  }

  /** Emits for a random free process that is not pausing, and waits while there is none. */
  interface Eager extends OfClients {
    /** An operation, and the generator after it. */
    record Step(Operation operation, Generator after) {
      Step(String f, @Nullable Object value, Generator after) {
        this(new Operation(f, null, value), after);
      }
    }

    Dice dice();

    default ClientPauses rests() {
      return ClientPauses.NONE;
    }

    /** The next operation for this process. */
    Step step(Context context, int process, RandomGenerator random);

    @Override
    default Next next(Context context) {
      ClientPauses.Ready ready = rests().ready(context);
      if (ready.processes().isEmpty()) {
        return new Next.Pending(ready.nextNanos(), this);
      }
      RandomGenerator random = dice().random();
      int process = ready.processes().get(random.nextInt(ready.processes().size()));
      Step step = step(context, process, random);
      return new Next.Emit(step.operation(), process, context.nowNanos(), step.after());
    }
  }

  /** By default there are no final reads. */
  @Override
  default Generator finalReads(List<String> keys) {
    return Generators.sequence(List.of());
  }

  /** Keys named {@code prefix} + number, used in turn for {@code operations} operations each. */
  record Keys(String prefix, int operations) {
    /** Works on {@code active} keys at once, at least one; {@code ofKey} gets a key's number. */
    Generator generator(Seed seed, int active, BiFunction<Seed, Long, Generator> ofKey) {
      LongFunction<Generator> limited =
          number ->
              Generators.limit(operations, ofKey.apply(seed.fork("key").fork(number), number));
      return Generators.perKey(seed.fork("keys"), Math.max(1, active), prefix, limited);
    }
  }

  /** Retries the next operation with exponential backoff until it succeeds. */
  static Generator untilOk(Generator operation) {
    return Generators.untilOk(operation, 20_000_000, 500_000_000);
  }

  static Generator untilOk(Operation operation) {
    return untilOk(Generators.once(operation));
  }

  /** Runs {@link #onEach} on every node. */
  static Generator onEachNode(List<String> keys, String f, @Nullable Object value) {
    return Generators.eachNode(onEach(keys, f, value));
  }

  /** The same operation on each key, one after the other, each until it succeeds. */
  static Generator onEach(List<String> keys, String f, @Nullable Object value) {
    return Generators.concat(
        keys.stream().map(key -> untilOk(new Operation(f, key, value))).toList());
  }
}
