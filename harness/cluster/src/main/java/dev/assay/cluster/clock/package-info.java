/**
 * Clock faults, which affect neither the host nor other nodes.
 *
 * <p>libfaketime, if installed, is preloaded into each node's process and adds an offset from a
 * file, which it rereads once a second. Processes that bypass it, as Go programs do, have their
 * vDSO patched while they run. {@code ProcessClocks} chooses between the two.
 */
@NullMarked
package dev.assay.cluster.clock;

import org.jspecify.annotations.NullMarked;
