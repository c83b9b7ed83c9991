/**
 * Covers the table of situations, for suites and searches alike: {@link
 * dev.assay.batch.cover.Coverage} counts what the runs have reached, and {@link
 * dev.assay.batch.cover.CoverPlanner} proposes runs for the rest.
 */
@NullMarked
package dev.assay.batch.cover;

import org.jspecify.annotations.NullMarked;
