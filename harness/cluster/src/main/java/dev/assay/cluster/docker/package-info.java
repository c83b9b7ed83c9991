/**
 * A cluster with one container per node, on a private network for each run.
 *
 * <p>The <em>engine</em> is Docker's daemon or a compatible one, found by Testcontainers and driven
 * by docker-java. An <em>image</em> is built from the local JDK and C library, without a base
 * image, and tagged with a hash of its contents. Each node has a fixed address from a private
 * range, and a published port on 127.0.0.1 that survives restarts; clients connect through the link
 * proxy. The node's folder is mounted at its host path, so its configuration, data and log are
 * always accessible. <em>Labels</em> on every resource name its run and the harness that owns it.
 *
 * <p>Links between nodes are cut by packet <em>rules</em> in the receiver's network namespace.
 * <em>Link probes</em> prove a cut: the harness connects sockets that it creates inside the
 * namespaces of both ends. A restarted node has a new namespace and gets the active rules again.
 *
 * <p>Dropping all packets in one direction would soon stall the other, since its ACKs are lost too.
 * So a one-way cut drops only segments with data. Packets to delay or throttle go to a kernel queue
 * (NFQUEUE), from which a harness thread releases them when due; if that thread is gone, they pass.
 * Connections share a throttled link by bytes, so a flood does not starve a new one.
 *
 * <p>The image also holds an AOT cache from a training run (JEP 514): three nodes that start
 * together on two cores serve after 0.7 s.
 *
 * <p>Assay's own containers use Testcontainers only to find the engine, because its helpers pull
 * images and cache ports that change on restart.
 */
@NullMarked
package dev.assay.cluster.docker;

import org.jspecify.annotations.NullMarked;
