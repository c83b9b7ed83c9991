/**
 * Covers the table of situations: {@link dev.assay.search.cover.Coverage} counts what the trials
 * have reached, and {@link dev.assay.search.cover.CoveringTrials} proposes trials for the rest.
 */
@NullMarked
package dev.assay.search.cover;

import org.jspecify.annotations.NullMarked;
