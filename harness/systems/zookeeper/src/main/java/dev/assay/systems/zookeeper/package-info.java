/**
 * Apache ZooKeeper as a system under test: starts servers from the released jars, queries their
 * status, and names known causes of violations. Sessions use its own client.
 *
 * <p>As local processes, servers listen only on 127.0.0.1. Their JVMs connect through the proxy's
 * SOCKS gateway, so that election callbacks cannot bypass the proxy.
 */
@NullMarked
package dev.assay.systems.zookeeper;

import org.jspecify.annotations.NullMarked;
