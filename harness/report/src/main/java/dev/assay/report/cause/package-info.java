/**
 * What the nodes did around a violation. {@code Rows} merges the history with the traced events,
 * {@code LogLines} joins the pieces of log lines, {@code Repeats} folds heartbeats, {@code Payload}
 * makes bytes legible, and {@code WriteTrail} follows one write. {@code Cause} holds all that for
 * the page and for {@code diagram.txt}.
 */
@NullMarked
package dev.assay.report.cause;

import org.jspecify.annotations.NullMarked;
