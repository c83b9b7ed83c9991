package dev.assay.core.spi;

import dev.assay.checker.Checker;
import dev.assay.core.run.Seed;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The operations that clients perform, and the checks of the resulting history. An implementation
 * is a public class with a public constructor without parameters, listed in {@code
 * META-INF/services/dev.assay.core.spi.Workload}.
 *
 * <p>A workload keeps no state: a history may be recorded and checked in different processes. No
 * method may block.
 */
public interface Workload {
  /** The name for {@code --workload}: up to 40 lower-case letters, digits and dashes. */
  String name();

  /** One line for {@code assay list workloads}. */
  default String description() {
    return "";
  }

  /** The operations ({@code f}) of the main phase. Each must succeed once for a valid run. */
  List<String> operations();

  /** The operations that a client must declare, including those of the probe and final reads. */
  default List<String> needs() {
    return operations();
  }

  /**
   * An operation that succeeds on any node that serves, such as a read. It is retried on each node
   * before the main phase and after the faults. It is not recorded, so it must change nothing that
   * the checkers see.
   */
  Operation probe();

  /** The generator of the main phase. It should never end: the runner applies the time limit. */
  Generator main(Seed seed, int concurrency);

  /**
   * The generator of the final phase, which has one process per node and follows healing. {@code
   * keys} are the keys of the main phase, or a sample of them. By default, the phase is empty.
   */
  default Generator finalReads(List<String> keys) {
    return _ -> new Generator.Next.Exhausted();
  }

  /** The checks of the data; at least one. Assay adds the checks that apply to every run. */
  List<Checker> checkers();

  /**
   * Opens the workload to the whole search: stretches, crash states and live crashes. By default,
   * it gets only those among its {@link #abilities}.
   *
   * <p>The search needs three things. A successful or {@linkplain Outcome.Fail#answered refused}
   * operation that is not among the {@link #reads} shows that the cluster commits. These writes
   * continue a history after a crash. And {@link #finalReads} read everything back; if there are
   * none, the writes go on until one has succeeded on every node.
   *
   * <p>Clients may hold sessions and wait for each other. A crash ends all clients without a word,
   * and the checkers find its event in the history.
   */
  default Optional<Writes> afterCrash() {
    return Optional.empty();
  }

  /** The source of the operations that follow a crash. */
  @FunctionalInterface
  interface Writes {
    /**
     * An endless generator for one new client per node, which gets updates as usual. It should
     * change the old keys, unless that would hide a lost write.
     *
     * @param keys the keys that were used last, the latest first; may be empty
     * @param first this number and the next million are not yet values in the history, provided
     *     that {@link #main} counts its values from zero
     */
    Generator after(Seed seed, List<String> keys, long first);
  }

  /**
   * The kinds of test that {@link #main} suits by itself. By default, none. With {@link
   * Ability#STRETCHES}, plain runs get stretches too, and shrinking omits operations.
   *
   * <p>In these tests Assay chooses which client sends an operation, and when. {@link #main} must
   * therefore emit an operation whenever any process is free, and never end.
   */
  default Set<Ability> abilities() {
    return Set.of();
  }

  /** A kind of test that makes further demands on a workload. */
  enum Ability {
    /**
     * Chains of short faults, which wait for successful writes. Assay abandons operations that
     * block, and opens new clients, so a client must hold no session or lock that matters.
     */
    STRETCHES,

    /**
     * Recoveries from computed crash states. Assay cuts a history at the crash, and continues it
     * with a few later writes of a new {@link #main}, and with {@link #finalReads}. So no write may
     * depend on an earlier operation, and the generator gets no updates. Writes to new keys are
     * preferred, since another write to an old key may hide a loss. Final reads that are among the
     * {@link #reads} may also be sent before the last writes. A recovery is valid only if a final
     * read succeeds on every node.
     */
    CRASH_STATES;

    /** Whether a search can use this kind of test with a workload. */
    public boolean suits(Workload workload) {
      return workload.abilities().contains(this) || workload.afterCrash().isPresent();
    }
  }

  /**
   * Those of the {@link #operations} that change nothing. All others count as writes. By default,
   * the operation {@code read}, if there is one.
   */
  default List<String> reads() {
    return operations().contains("read") ? List.of("read") : List.of();
  }

  /**
   * The one of the {@link #reads} that takes a key and no value, if Assay may send it on its own.
   * Stretches then read recently written keys at the moments when stale data is likely, from any
   * client, and even if the write has failed. They also drop reads that {@link #main} emits, and
   * make {@code Generators.perKey} move to new keys early. By default, none of this happens.
   */
  default Optional<String> keyRead() {
    return Optional.empty();
  }
}
