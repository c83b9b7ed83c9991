/**
 * The boundary of the core: all effects go through {@link dev.assay.server.env.Env}, and all inputs
 * arrive as {@link dev.assay.server.env.Event}. The real runtime and the simulator drive the same
 * classes through it.
 *
 * <p>A <em>link</em> is one incarnation of a FIFO connection between two nodes; any loss ends it
 * for good. A <em>datagram</em> may be lost, duplicated or reordered. A <em>token</em> identifies a
 * call that completes with an event, and is unique within one incarnation of a node.
 */
@NullMarked
package dev.assay.server.env;

import org.jspecify.annotations.NullMarked;
