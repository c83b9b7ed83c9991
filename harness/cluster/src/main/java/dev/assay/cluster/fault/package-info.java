/**
 * Faults shared by the hostings, with their proofs. Node faults ({@code kill}, {@code pause}) are
 * proven by exit status and kernel state, link faults by the harness's own test messages.
 *
 * <p>A <em>family</em> is a set of fault kinds with a common mechanism. A <em>life</em> is one
 * process of a node, from start to exit. A <em>control</em> kills and pauses such processes.
 */
@NullMarked
package dev.assay.cluster.fault;

import org.jspecify.annotations.NullMarked;
