/**
 * Code shared by systems that speak ZooKeeper's protocol: sessions through the official client, the
 * {@code srvr} status command and {@code zoo.cfg}. A session is pinned to one node, so that nothing
 * is retried without the runner's knowledge.
 */
@NullMarked
package dev.assay.systems.zookeeper.client;

import org.jspecify.annotations.NullMarked;
