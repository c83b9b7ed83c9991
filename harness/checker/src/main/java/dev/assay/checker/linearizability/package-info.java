/**
 * Decides whether concurrent operations have an order that a {@link dev.assay.checker.model.Model}
 * allows. The search is Wing and Gong's with Lowe's cache of configurations, run per key (Horn and
 * Kroening, "Faster linearizability checking via P-compositionality"). It is the last of several
 * {@linkplain dev.assay.checker.linearizability.Decider deciders} that {@link
 * dev.assay.checker.linearizability.LinearizabilityChecker} tries in turn.
 *
 * <p>Glossary: a <em>mandatory</em> operation has a known outcome and must be in the order. An
 * <em>optional</em> or <em>indeterminate</em> one (outcome {@code info}, or no completion) may take
 * effect at any time after its invocation, or never. To <em>take</em> an operation is to append it
 * to the order. A <em>configuration</em> is the set of taken operations and the resulting state;
 * orders that reach the same one have the same future, so it is visited once. A <em>candidate</em>
 * is an operation that no untaken one must precede. A history without a legal order is
 * <em>impossible</em>.
 *
 * <p>The pruning rules, and why they are sound:
 *
 * <ol>
 *   <li><b>A legal read-only candidate is taken at once.</b> If an order completes the
 *       configuration and takes the read later, move the read to the front: it is a candidate, is
 *       legal now and changes no state, so the rest stays legal.
 *   <li><b>An optional operation must be useful.</b> Among the orders that complete a configuration
 *       and obey rule 1, pick one with the fewest optional operations. Suppose it takes the
 *       optional {@code o} from state {@code s} to {@code t}, and then {@code x}. A read-only
 *       {@code x} is illegal in {@code s}, or rule 1 would have taken it before {@code o}. If
 *       {@code x} changes the state and has the same result from {@code s} as from {@code t}, then
 *       {@code o}, which no operation waits for, can be dropped, contradicting minimality. So after
 *       {@code o} the search tries only those {@code x} that are illegal in {@code s} or lead
 *       elsewhere from it, and {@code o} is never last.
 *   <li><b>Equal optional operations are taken in invocation order.</b> The earlier one fits
 *       wherever the later one does, and no operation waits for either.
 *   <li><b>Closed-form effects</b> only compare the state with those that some operation requires
 *       or excludes, so all other states are merged. By rule 2, an optional operation that produces
 *       {@code v} is dropped unless another requires {@code v} or excludes a state other than
 *       {@code v}. This repeats to a fixed point, since dropping an operation drops its
 *       requirement.
 *   <li><b>A state that is still required and can no longer be produced must not be left.</b>
 * </ol>
 *
 * <p><b>Hints.</b> The order that the server reported is tried before the search. A <em>plan</em>
 * is an order of all mandatory operations, built from their hints, that respects real time. It is
 * followed while each operation is legal, taking optional ones where the next is otherwise illegal.
 * Where it gets stuck, single operations are moved within a surrounding <em>window</em>, as real
 * time allows, and the plan resumes from the first one moved. The work is bounded. An order found
 * this way is replayed; finding none proves nothing.
 *
 * <p><b>Parts.</b> If the hints fail and the model assigns each call to a {@linkplain
 * dev.assay.checker.model.Model#part part} of the state, each part is checked separately. A znode
 * tree splits by the children of its root, unless an operation addresses the root itself.
 *
 * <p><b>Views.</b> A model's {@linkplain dev.assay.checker.model.Model#views views}, such as one
 * znode seen as a register, are checked before the search. An impossible view is a violation and
 * supplies the counterexample; if all views have a legal order, nothing follows.
 *
 * <p><b>Histories that need no search.</b> {@code UniqueSet} sorts a set's reads by their size, and
 * checks that order against real time. {@code UniqueQueue} looks for an element that was never
 * enqueued, is dequeued twice or is overtaken, and for a dequeue that wrongly finds the queue
 * empty. {@code UniqueCounter} derives from each read how many equal adds precede it. {@code
 * UniqueWrites} computes a time interval for each value of a register that is written once, and
 * looks for intervals that conflict; it also guesses which delete each read of nil has seen. {@code
 * Hinted} comes after {@code UniqueSet} and before the others.
 *
 * <p><b>Rounds.</b> Keys are searched in rounds, each with eight times the previous round's limit
 * on states, so that a hard key does not delay the others.
 */
@NullMarked
package dev.assay.checker.linearizability;

import org.jspecify.annotations.NullMarked;
