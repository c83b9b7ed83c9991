/**
 * The replicated state machine: a persistent (copy-on-write) tree of znodes and the session table.
 * {@code apply} is deterministic and reads nothing but the envelope. It is independent of the
 * replication protocol, and positions are opaque increasing numbers.
 */
@NullMarked
package dev.assay.server.tree;

import org.jspecify.annotations.NullMarked;
