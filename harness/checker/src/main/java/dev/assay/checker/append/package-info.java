/**
 * Checks append-only lists: reads return the appended elements, and all reads agree on their order.
 * Based on Elle's list-append workload (Kingsbury and Alvaro, VLDB 2020), restricted to
 * single-operation transactions.
 *
 * <p>The <em>longest</em> read of a list defines the order; every other read must be a
 * <em>prefix</em> of it. An element's <em>place</em> is its 1-based position in that order.
 */
@NullMarked
package dev.assay.checker.append;

import org.jspecify.annotations.NullMarked;
