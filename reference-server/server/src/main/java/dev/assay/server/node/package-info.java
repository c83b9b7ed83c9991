/**
 * One server node: the state machine on top of an atomic broadcast, and the client connections.
 *
 * <p>A <em>connection</em> is one incarnation of a client's link to this node. An
 * <em>attachment</em> numbers the successive connections of a session. A session is
 * <em>touched</em> by any activity of its client.
 */
@NullMarked
package dev.assay.server.node;

import org.jspecify.annotations.NullMarked;
