/**
 * Runs whose clients live like applications: what a system claims about its leases, who held or
 * awaited each lock, what their lists and caches showed, and the guarantees that need time to
 * check.
 */
@NullMarked
package dev.assay.checker.lease;

import org.jspecify.annotations.NullMarked;
