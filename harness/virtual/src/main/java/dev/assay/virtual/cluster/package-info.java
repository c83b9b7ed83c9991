/**
 * The cluster on virtual time. Faults of processes and disks, clients, hooks and status probes are
 * the code of real clusters, which runs on a {@code VirtualMachine}. Only the faults of links and
 * clocks are its own.
 */
@NullMarked
package dev.assay.virtual.cluster;

import org.jspecify.annotations.NullMarked;
