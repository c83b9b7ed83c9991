/**
 * Checks double barriers (the ZooKeeper recipe), where parties start and finish a task together.
 *
 * <p>A <em>round</em> (the key) has a fixed number of <em>parties</em>. Each <em>enters</em> by
 * creating an ephemeral node, <em>passes</em> once all have entered, <em>leaves</em> by deleting
 * its node, and <em>exits</em> once no party remains.
 */
@NullMarked
package dev.assay.checker.barrier;

import org.jspecify.annotations.NullMarked;
