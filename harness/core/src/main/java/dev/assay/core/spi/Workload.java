package dev.assay.core.spi;

import dev.assay.checker.Checker;
import dev.assay.core.run.Seed;
import java.util.List;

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
}
