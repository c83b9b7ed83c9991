/**
 * Checks counter-generated names, such as ZooKeeper's sequential nodes, ticket numbers or queue
 * item ids: a name is issued once, even after its object is deleted, and increases in real time.
 *
 * <p>{@code next} requests a <em>number</em>; {@code drop} deletes the object that has it. Drops
 * expose a server that counts existing objects instead of all ever created, and so reissues numbers
 * (ZOOKEEPER-1046).
 */
@NullMarked
package dev.assay.checker.sequence;

import org.jspecify.annotations.NullMarked;
