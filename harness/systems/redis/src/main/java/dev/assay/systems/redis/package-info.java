/**
 * Redis with Sentinel as a system under test. A node is a server and a Sentinel, which faults hit
 * together. {@code WAIT} guarantees that N replicas have received a write, and Sentinel that there
 * is eventually one master; nothing guarantees that this master is among those replicas. The
 * workloads check what an application would need, and violations are reported with that cause.
 */
@NullMarked
package dev.assay.systems.redis;

import org.jspecify.annotations.NullMarked;
