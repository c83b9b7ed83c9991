/**
 * Apache ZooKeeper as a system under test: starts servers from the released jars, queries their
 * status, and names known causes of violations. Sessions use its own client.
 *
 * <p>Each {@code zoo.cfg} lists the server itself at {@code 0.0.0.0} and the others at the proxy's
 * ports, so that election callbacks cannot bypass the proxy (see {@code ZooKeeperSystem.ANYWHERE}).
 * {@code reconfigEnabled=false} keeps a server from propagating its list.
 */
@NullMarked
package dev.assay.systems.zookeeper;

import org.jspecify.annotations.NullMarked;
