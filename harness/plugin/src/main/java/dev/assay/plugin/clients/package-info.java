/**
 * Runs workloads on blocking clients. {@link dev.assay.plugin.clients.WorkloadCalls} translates a
 * workload's operations into calls, and {@link dev.assay.plugin.clients.OwnCalls} turns their
 * results into outcomes. On virtual time, Java clients run in a {@link
 * dev.assay.plugin.clients.ClientJvm}. This package is internal.
 *
 * <p>The set-up, which also proves that a node serves again, is an operation on a separate key.
 * Clients are opened outside operations, so a slow start does not count toward an operation's time.
 */
@NullMarked
package dev.assay.plugin.clients;

import org.jspecify.annotations.NullMarked;
