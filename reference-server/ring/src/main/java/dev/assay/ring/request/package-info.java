/**
 * The part of ZooKeeper's protocol that a router parses: enough to route a request and to adapt its
 * reply for a client of the whole ring. All else passes through. No threads or sockets.
 *
 * <p>A <em>fence</em> is a znode that an ensemble has for one view version. A write includes a
 * check of it, so the ensemble rejects writes that were routed by an older view.
 */
@NullMarked
package dev.assay.ring.request;

import org.jspecify.annotations.NullMarked;
