/**
 * Writes the schedules that bring situations about. {@link dev.assay.engine.cover.CoverScope} has a
 * system's table, and {@link dev.assay.engine.cover.CoverRun} is a run for some of its rows.
 */
@NullMarked
package dev.assay.engine.cover;

import org.jspecify.annotations.NullMarked;
