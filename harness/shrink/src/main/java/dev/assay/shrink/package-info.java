/**
 * Makes a failing run smaller, in any hosting. {@code Reduction} is the entry point. One {@code
 * Reducer} applies a list of {@code Passes}, and an {@code Oracle} executes their variants. A
 * variant <em>fails</em> if one of its attempts shows the violation. One that did not fail may
 * still be able to, so the result is small but need not be the smallest. (Zeller and Hildebrandt,
 * <em>Simplifying and isolating failure-inducing input</em>, TSE 2002.)
 *
 * <p>On virtual time, the result also gets a {@code FindingArchive}, and {@code MomentSearch} finds
 * its deciding moment.
 *
 * <p>There, each candidate also has a {@code ReplayOverrides}: the operations that it sends, a
 * branch, or a stop.
 */
@NullMarked
package dev.assay.shrink;

import org.jspecify.annotations.NullMarked;
