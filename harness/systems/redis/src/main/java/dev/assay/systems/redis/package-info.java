/**
 * Redis with Sentinel as a system under test. A node is a server and a Sentinel, which faults hit
 * together. {@code WAIT} promises that so many replicas have received a write, and Sentinel that
 * there is one master again in the end; nothing promises that this master is among those replicas.
 * Workloads ask for what an application would need, and a violation is told with that cause.
 */
@NullMarked
package dev.assay.systems.redis;

import org.jspecify.annotations.NullMarked;
