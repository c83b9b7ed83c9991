/**
 * The decoded messages between clients and the server. The wire codec converts ZooKeeper's records
 * to and from these; the simulator uses them directly.
 */
@NullMarked
package dev.assay.server.client;

import org.jspecify.annotations.NullMarked;
