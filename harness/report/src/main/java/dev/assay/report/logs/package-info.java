/**
 * Merges the logs of a run's nodes and client programs by time, and packs them for {@code logs.js}.
 * No log is ever held in memory as a whole.
 */
@NullMarked
package dev.assay.report.logs;

import org.jspecify.annotations.NullMarked;
