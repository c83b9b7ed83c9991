/**
 * Faults shared by process and container clusters, with their proofs. Node faults ({@code kill},
 * {@code pause}) are proven by exit status and kernel state, faults of proxied links by the
 * harness's own connections.
 *
 * <p>A <em>family</em> is a set of fault kinds with a common mechanism. A <em>life</em> is one
 * process of a node, from start to exit. A <em>control</em> kills and pauses such processes. A
 * <em>trial</em> is one attempt to send something over a link.
 */
@NullMarked
package dev.assay.cluster.fault;

import org.jspecify.annotations.NullMarked;
