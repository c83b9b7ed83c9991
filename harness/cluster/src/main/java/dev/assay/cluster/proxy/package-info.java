/**
 * A TCP proxy that injects faults into the links between nodes, and between clients and nodes.
 *
 * <p>A <em>route</em> is a listening port of the harness that stands for one port of one node, as
 * seen by one other node or by all clients. Two <em>pumps</em>, one per direction, forward each
 * connection. Bytes from a to b pass the <em>gate</em> of the directed link (a, b), whichever side
 * opened the connection. A closed gate holds bytes back, as lost segments do: nothing is ever
 * dropped from the middle of a stream. While both directions are cut, a {@link
 * dev.assay.cluster.proxy.Silence} also keeps the kernel from acknowledging packets. A lossy link
 * holds bytes for as long as retransmission would take, and resets connections. A throttled link
 * uses a token bucket.
 *
 * <p>A <em>gateway</em> serves nodes that know each peer by one cluster-wide address, not by a port
 * per pair. It speaks SOCKS5 with one node and hands its connections to that node's routes.
 *
 * <p>A <em>probe</em> is the harness's own connection through a route. It differs from a server's
 * only in being forwarded to the harness's <em>echo</em> instead of the node.
 */
@NullMarked
package dev.assay.cluster.proxy;

import org.jspecify.annotations.NullMarked;
