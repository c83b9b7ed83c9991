/**
 * The router speaks ZooKeeper's protocol and sends each request to the ensemble that owns its path.
 * All work for one client runs on its channel's thread.
 *
 * <p>A client's session <em>is</em> its session at the first ensemble, with the same id and
 * password. At each other ensemble that it uses it has a <em>backing</em> session, listed in a
 * znode at the first ensemble. So a router has no state that another cannot read.
 */
@NullMarked
package dev.assay.ring.router;

import org.jspecify.annotations.NullMarked;
