/**
 * Checks the invariants that a server claims over the values that its nodes report, such as a term
 * or a commit index.
 *
 * <p>Answers to status queries arrive late and out of order, so the runner records only those whose
 * order is certain: a node's answer becomes a {@code state} event only if its query began after
 * that node's previous {@code state} event and after its last exit. The events of one node are
 * therefore in the order in which it had those states, and an exit separates those of different
 * processes. No rule compares the times of events of different nodes.
 */
@NullMarked
package dev.assay.checker.invariant;

import org.jspecify.annotations.NullMarked;
