/**
 * Checks grow-only sets: at the end, every node holds each acknowledged element once, and nothing
 * that was not added. The anomalies follow Jepsen's {@code set-full}.
 *
 * <p>An element is <em>acknowledged</em> if its {@code add} was {@code ok}, and <em>known</em> from
 * then or from the first read that returns it. It is <em>lost</em> if it is known and goes missing
 * for good, <em>stale</em> if it reappears, and a <em>phantom</em> if it was never added.
 */
@NullMarked
package dev.assay.checker.set;

import org.jspecify.annotations.NullMarked;
