/**
 * Base classes for clusters of real servers. The harness runs the nodes of a <em>started</em>
 * cluster itself. An <em>endpoint</em> cluster is already running: its clients connect through the
 * link proxy, so their links can fail, and other faults need the user's commands.
 */
@NullMarked
package dev.assay.cluster.node;

import org.jspecify.annotations.NullMarked;
