package dev.assay.engine.workload;

import dev.assay.checker.Checker;
import dev.assay.checker.history.Entry;
import dev.assay.checker.judge.CheckRegistry;
import dev.assay.core.run.Seed;
import dev.assay.core.spi.Context;
import dev.assay.core.spi.Generator;
import dev.assay.core.spi.Operation;
import dev.assay.core.spi.Workload;
import dev.assay.engine.UsageException;
import dev.assay.workloads.Workloads;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A user's workload, validated once. A mistake in it or its generators is a usage error. */
record GuardedWorkload(
    Workload own,
    String name,
    String description,
    List<String> operations,
    List<String> needs,
    Operation probe,
    List<Checker> checkers,
    Set<Ability> abilities,
    List<String> reads,
    Optional<String> keyRead,
    Optional<Writes> writes)
    implements Workload {

  static GuardedWorkload of(Workload own) {
    String type = own.getClass().getName();
    GuardedWorkload guarded = ask(type, () -> read(own));
    String name = guarded.name;
    refuse(
        !name.matches("[a-z0-9][a-z0-9-]{0,39}"),
        type,
        "needs a name of 1 to 40 lower-case letters, digits and dashes, not '" + name + "'");
    refuse(
        Workloads.of(name).isPresent() || CheckRegistry.named(name).isPresent(),
        type,
        "has the name of the built-in workload or model " + name + "; rename it");
    refuse(guarded.operations.isEmpty(), name, "has no operations; list them in operations()");
    refuse(guarded.checkers.isEmpty(), name, "has no checks; return one from checkers()");
    refuse(
        guarded.needs.contains(Operation.SET_UP.f()),
        name,
        "uses the operation set-up, which Assay sends itself; rename it");
    guarded.requireValid(guarded.probe);
    guarded.requireValidReads();
    return guarded;
  }

  private void requireValidReads() {
    refuse(!operations.containsAll(reads), name, "has reads() that operations() does not list");
    refuse(!keyRead.stream().allMatch(reads::contains), name, "must list its keyRead() in reads()");
    refuse(
        (!abilities.isEmpty() || writes.isPresent()) && reads.containsAll(operations),
        name,
        "has abilities() or afterCrash(), which need an operation that is not among its reads()");
  }

  private static GuardedWorkload read(Workload own) {
    String name = Objects.requireNonNull(own.name(), "name()");
    List<String> operations = List.copyOf(own.operations());
    return new GuardedWorkload(
        own,
        name,
        own.description().strip(),
        operations,
        Stream.concat(operations.stream(), List.copyOf(own.needs()).stream()).distinct().toList(),
        Objects.requireNonNull(own.probe(), "probe()"),
        own.checkers().stream()
            .<Checker>map(each -> new GuardedChecker(name, operations, () -> each))
            .toList(),
        Set.copyOf(own.abilities()),
        List.copyOf(own.reads()),
        Objects.requireNonNull(own.keyRead(), "keyRead()"),
        Objects.requireNonNull(own.afterCrash(), "afterCrash()"));
  }

  @Override
  public Generator main(Seed seed, int concurrency) {
    Generator main = ask(name, () -> own.main(seed, concurrency));
    return new GuardedGenerator(this, main, !abilities.isEmpty());
  }

  @Override
  public Generator finalReads(List<String> keys) {
    return new GuardedGenerator(this, ask(name, () -> own.finalReads(keys)), false);
  }

  @Override
  public Optional<Writes> afterCrash() {
    return writes.map(given ->
        (seed, keys, first) ->
            new GuardedGenerator(this, ask(name, () -> given.after(seed, keys, first)), false));
  }

  private void requireValid(@Nullable Operation operation) {
    if (operation == null || !needs.contains(operation.f())) {
      throw mistake(name, "uses " + operation + ", which neither operations() nor needs() lists");
    }
    if (!isJson(operation.value())) {
      throw mistake(
          name,
          "uses "
              + operation
              + ", but a value must be null, a boolean, a long, a double, a string,"
              + " a list, or a map with string keys");
    }
  }

  private static boolean isJson(@Nullable Object value) {
    return switch (value) {
      case null -> true;
      case Boolean _, Long _, Integer _, String _ -> true;
      case Double number -> Double.isFinite(number);
      case List<?> list -> list.stream().allMatch(GuardedWorkload::isJson);
      case Map<?, ?> map ->
          map.entrySet().stream()
              .allMatch(it -> it.getKey() instanceof String && isJson(it.getValue()));
      default -> false;
    };
  }

  @SuppressWarnings("CatchingUnchecked")
  private static <T> T ask(String name, Supplier<T> code) {
    try {
      return Objects.requireNonNull(code.get(), "a generator or its result is null");
    } catch (Exception | LinkageError | StackOverflowError | AssertionError thrown) {
      throw mistake(name, "failed: " + GuardedChecker.located(thrown));
    }
  }

  private static void refuse(boolean wrong, String name, String problem) {
    if (wrong) {
      throw mistake(name, problem);
    }
  }

  private static UsageException mistake(String name, String problem) {
    return new UsageException("the workload " + name + " " + problem);
  }

  /** If it must be {@code eager}, a wait would look like a cluster that accepts no writes. */
  private record GuardedGenerator(GuardedWorkload of, Generator own, boolean eager)
      implements Generator {
    @Override
    public Next next(Context context) {
      Next next = ask(of.name, () -> own.next(context));
      refuse(
          eager && !context.free().isEmpty() && !(next instanceof Next.Emit),
          of.name,
          "has abilities(), so main() must emit an operation whenever a process is free");
      return switch (next) {
        case Next.Exhausted exhausted -> exhausted;
        case Next.Pending(long retryAt, Generator after) ->
            new Next.Pending(retryAt, new GuardedGenerator(of, after, eager));
        case Next.Emit emit -> {
          of.requireValid(emit.operation());
          refuse(
              !context.free().contains(emit.process()),
              of.name,
              "chose a process that Context.free() does not list");
          yield emit.then(new GuardedGenerator(of, emit.after(), eager));
        }
      };
    }

    @Override
    public Generator update(Context context, Entry entry) {
      return new GuardedGenerator(of, ask(of.name, () -> own.update(context, entry)), eager);
    }
  }
}
