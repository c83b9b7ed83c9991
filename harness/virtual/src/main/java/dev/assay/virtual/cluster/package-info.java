/**
 * The cluster on virtual time. Faults of processes and disks, clients, hooks and status probes are
 * the code of real clusters, which runs on a {@code VirtualMachine}. Only the faults of links and
 * clocks are its own.
 *
 * <p>That code runs as {@code Fibers}: threads that take turns with the driver. The client
 * libraries of etcd, ZooKeeper and NATS have threads of their own, so each of these systems has a
 * small {@code Wire…} transport below its usual client logic. {@code ClientJvm} runs the other Java
 * clients as a guest.
 */
@NullMarked
package dev.assay.virtual.cluster;

import org.jspecify.annotations.NullMarked;
