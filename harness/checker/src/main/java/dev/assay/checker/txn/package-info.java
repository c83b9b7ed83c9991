/**
 * Checks transactions for dependency cycles, as Adya defined isolation levels and as Elle infers
 * them from client observations (Kingsbury and Alvaro, "Elle: Inferring isolation anomalies from
 * experimental observations", VLDB 2020).
 *
 * <p>Glossary: T1 <em>ww</em> T2 if T2 overwrote a version of T1; <em>wr</em> if T2 read a version
 * of T1; <em>rw</em> if T2 overwrote a version that T1 read. A history is serializable if this
 * graph is acyclic, and strictly so if real-time edges add no cycle. Reads are <em>fractured</em>
 * if one sees a transaction's write and another misses a second: T1 wr T2 rw T1, which read atomic
 * prohibits (Bailis et al., "Scalable atomic visibility with RAMP transactions", SIGMOD 2014). The
 * graph is stored in primitive arrays, about 60 times faster and smaller than objects.
 *
 * <p>A model holds if some version order of each key shows no anomaly that it prohibits. The edges
 * that hold in every order are found first; some are inferred because their absence would be an
 * equally severe anomaly. Then one likely order is tried, and then the others. An indeterminate
 * transaction took effect if a committed one read its writes.
 *
 * <p>Anomalies violate the same models as in Elle, with these differences. Reading a value that was
 * never written is a phantom read and violates every model; Elle takes it for a register's initial
 * value, and gives up on lists. A list that lacks or reorders elements that one transaction
 * appended is an incompatible order; Elle reports nothing, or G1b. Fractured reads have their own
 * name. Where reads do not determine the version order, Elle draws no conclusion, while here a
 * model holds only if some order allows it. As in Elle, nil in a completion is a key's initial
 * value, and a completion without a value confirms the writes but gives no read results.
 *
 * <p>A cycle is reported with the fewest transactions possible, so it is minimized over all ordered
 * pairs, not only the adjacent ones used to detect cycles.
 *
 * <p>Example: two transactions withdraw from different accounts, each having seen both.
 *
 * <pre>
 *   T1   read x as nil, append 1 to y        T1 did not see T2's append: T1 rw T2
 *   T2   read y as nil, append 1 to x        T2 did not see T1's append: T2 rw T1
 * </pre>
 *
 * <p>T1 rw T2 rw T1 is a cycle with two adjacent rw edges: G2-item, which snapshot isolation allows
 * and serializability does not.
 */
@NullMarked
package dev.assay.checker.txn;

import org.jspecify.annotations.NullMarked;
