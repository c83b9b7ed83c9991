/**
 * Checks from client observations that all servers hold the same state. Each node in the tree
 * carries log positions and related metadata, which must match on servers that applied the same
 * changes.
 *
 * <p>A <em>change</em> is any write. A <em>look</em> reads one node and is as stale as its server.
 * An <em>inspection</em> reads all nodes, none older than its invocation. The fields are those of
 * ZooKeeper's stat: {@code czxid}, {@code mzxid} and {@code pzxid} are the positions of a node's
 * creation, last data change and last child change; {@code owner} is its session, if ephemeral.
 */
@NullMarked
package dev.assay.checker.replica;

import org.jspecify.annotations.NullMarked;
