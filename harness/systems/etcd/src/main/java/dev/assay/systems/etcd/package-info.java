/**
 * etcd as a system under test: starts servers from the {@code etcd} binary and maps ZooKeeper-style
 * operations onto its Java client.
 *
 * <p>A node is a key that begins with a slash; its children are the keys below it. A session is a
 * lease that is kept alive, and its ephemeral nodes are that lease's keys. Versions are etcd's
 * minus one. The child version is the number of children, which is right while none is deleted.
 * One-shot watches share one stream per session; see {@code SessionWatches} for ordering and
 * resumption.
 *
 * <p>Each member has one peer address for all others, so there cannot be a proxy port per pair.
 * Members instead advertise addresses reserved for documentation (192.0.2.0/24). Each node's {@code
 * HTTP_PROXY} is its own SOCKS5 gateway in the harness, which maps an address to that pair's route.
 * A member that bypassed its gateway would reach no peer.
 */
@NullMarked
package dev.assay.systems.etcd;

import org.jspecify.annotations.NullMarked;
