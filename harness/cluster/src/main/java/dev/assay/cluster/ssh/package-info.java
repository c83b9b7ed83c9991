/**
 * Nodes on other machines, reached with the user's {@code ssh}.
 *
 * <p>The harness copies a Java runtime and its own jars to each host ({@code Shipment}) and starts
 * an agent there ({@code HostConnection}, {@code AgentMain}). The agent runs a {@code
 * ProcessCluster} of one node, so node faults and their proofs are the code of the local backends.
 * {@code HostCluster} splits each fault by host. Both sides call each other over the standard
 * streams of {@code ssh} ({@code RpcChannel}); when that channel ends or falls silent, the agent
 * heals its host and exits.
 *
 * <p>Agents contain no system-specific code: they ask the harness for their node's command line and
 * status. Network faults are injected and proven from the harness, through a {@code NetworkStack}.
 * On a host, the rules select the node's packets by the cgroup of their socket ({@code HostRules}).
 * For stretches, each agent holds the packets to its node ({@code NodeGates}), and {@code
 * RemoteMeter} follows its message counts. All commands and tunnels to a host share one connection
 * ({@code SshMaster}).
 */
@NullMarked
package dev.assay.cluster.ssh;

import org.jspecify.annotations.NullMarked;
