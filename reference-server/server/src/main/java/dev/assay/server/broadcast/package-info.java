/**
 * The atomic broadcast under the state machine, which orders entries identically on every node.
 * Code above this package is independent of the protocol.
 */
@NullMarked
package dev.assay.server.broadcast;

import org.jspecify.annotations.NullMarked;
