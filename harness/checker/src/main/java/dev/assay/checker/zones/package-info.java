/**
 * Decides in linear time whether a register with unique written values is linearizable, using the
 * zones of Gibbons and Korach ("Testing shared memories", SIAM J. Comput. 26, 1997), extended to
 * compare-and-set.
 *
 * <p>Glossary: a value's <em>cluster</em> is the operation that wrote it and those that required
 * it. A <em>chain</em> is a sequence of clusters linked by compare-and-sets; nothing can come
 * between them, so it is treated as a unit. A chain's <em>zone</em> lies between the first
 * completion and the last invocation among its operations. It is <em>forward</em> if the completion
 * comes first: the register then held the chain's values throughout. Otherwise it is
 * <em>backward</em>: all its operations overlap there and may take effect at one moment.
 *
 * <p>A legal order exists if and only if:
 *
 * <ol>
 *   <li>every required value is the initial one or was written by exactly one operation, and no two
 *       compare-and-sets replaced it;
 *   <li>within a chain, no operation completed before one began that must precede it (a write
 *       precedes those that require its value, and a cluster precedes the next);
 *   <li>no two forward zones overlap, and no backward zone lies within a forward one.
 * </ol>
 *
 * <p>These suffice: give each forward chain the time of its zone, and each backward chain a moment
 * of its zone that no forward zone covers. Each operation takes effect at the latest invocation
 * among itself and its predecessors in the chain, but not before the zone begins; by (2), that is
 * not after its completion.
 *
 * <p>An indeterminate operation is dropped, which keeps any order legal, unless its value was
 * required, directly or through other operations, by one that certainly happened. If kept, it has
 * no completion.
 *
 * <p>A failed compare-and-set only excludes a value. If the order above holds that value throughout
 * the operation, the value's time is shortened: after the last operation that saw it, the next
 * change is moved earlier or an unseen indeterminate write is inserted. If that fails too, nothing
 * is decided here.
 *
 * <p>Example, with time going down:
 *
 * <pre>
 *   process 1   write 1 acknowledged                  zone of 1: forward, from here
 *   process 2   write 2 acknowledged                  zone of 2: forward, from here
 *   process 3   read -> 2                             zone of 2: to this invocation
 *   process 3   read -> 1                             zone of 1: to this invocation
 * </pre>
 *
 * <p>The zone of 2 lies within that of 1, so the history is not linearizable.
 */
@NullMarked
package dev.assay.checker.zones;

import org.jspecify.annotations.NullMarked;
