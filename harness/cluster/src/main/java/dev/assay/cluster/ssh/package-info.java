/**
 * Nodes on other machines, reached with the user's {@code ssh}.
 *
 * <p>The harness copies a Java runtime and its own jars to each host ({@code Shipment}) and starts
 * an agent there ({@code HostConnection}, {@code AgentMain}). The agent runs a {@code
 * ProcessCluster} of one node, so node faults and their proofs are the code of the local backends.
 * {@code HostCluster} splits each fault by host. Both sides call each other over the standard
 * streams of {@code ssh} ({@code RpcChannel}); when that channel ends or falls silent, the agent
 * heals its host and exits.
 */
@NullMarked
package dev.assay.cluster.ssh;

import org.jspecify.annotations.NullMarked;
