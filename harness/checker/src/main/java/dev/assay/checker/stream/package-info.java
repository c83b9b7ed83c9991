/**
 * Checks a history while it grows, keeping state for what is open rather than for the past.
 *
 * <p><b>Registers with unique written values</b> (after Gibbons and Korach 1997, and Golab, Li and
 * Shah 2011). A <em>stage</em> is a value with the operation that wrote it and those that saw it. A
 * compare-and-set from a to b puts b's stage directly after a's; stages linked this way form a
 * <em>block</em>, which no other value can interrupt. Let f (<em>first end</em>) be the earliest
 * completion in a block and s (<em>last begin</em>) the latest invocation. Block A must precede
 * block B if and only if f(A) &lt; s(B). The register is linearizable if and only if no two blocks
 * must precede each other, and within a block no operation on a later stage completed before one on
 * an earlier stage began. A longer cycle of blocks contains one of two, since its block with the
 * smallest f must precede its own predecessor.
 *
 * <p>Entries arrive in order, so f is final once known, and s grows only through open or future
 * operations. Let o be the earliest invocation of an open operation that may see a value. If f(A)
 * &lt; s(B) and f(B) &lt; o for some B, any further operation that sees a value of A contradicts B.
 * So A is <em>forgotten</em>, and seeing an unknown value is a violation. Only the greatest s of
 * the forgotten blocks is kept: a block with a smaller f must precede a forgotten one, which must
 * precede everything open. A block's leading stages are forgotten likewise. An indeterminate write
 * is kept as just its value; it took effect if an operation sees it, and can otherwise be ignored.
 *
 * <p>A refused compare-and-set means that the value differed at some moment. That holds if the
 * expected value was written after the invocation or already replaced by then, or if an operation
 * on another value lies within it. Otherwise it must fit one particular order of all blocks ({@link
 * dev.assay.checker.stream.Refusals}), or a valid verdict becomes unknown.
 *
 * <p><b>Sets with unique elements.</b> A set is durable if an element that was acknowledged, or
 * shown by a completed read, is in every read that begins later. It is linearizable if that element
 * is also in every read that shows an element whose add began later, and the sets read form a chain
 * ({@link dev.assay.checker.stream.StreamingLinearSet}). Integers are stored as ranges.
 *
 * <p><b>Trees with hints.</b> A hinted operation is placed once everything that began before its
 * completion has completed, since whatever is then open follows it in real time. The order up to
 * there is replayed and forgotten. A hint that does not fit is ignored, and its operation is placed
 * as late as real time allows; if no nearby operation helps, the check is stuck.
 */
@NullMarked
package dev.assay.checker.stream;

import org.jspecify.annotations.NullMarked;
