/**
 * Checkers for systems that are not linearizable: sets and counters that converge, queues that
 * deliver at least once, and generators of unique ids. None of them searches for an order.
 *
 * <p>As models they follow Jepsen's {@code set-full}, {@code total-queue} and {@code unique-ids}
 * and Maelstrom's {@code pn-counter}. As workloads, sets and queues also use the run's final phase:
 * an element is lost only if it is still missing after the <em>convergence time</em>, which is the
 * system's recovery time, counted from the start of that phase.
 */
@NullMarked
package dev.assay.checker.eventual;

import org.jspecify.annotations.NullMarked;
