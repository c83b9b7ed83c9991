/**
 * The environments in which nodes run. A {@link dev.assay.engine.Backend} declares the faults that
 * it supports and opens a {@link dev.assay.engine.Stage}: the cluster and the driver of one run. A
 * new backend is one class and one line in {@link dev.assay.engine.backend.Backends}.
 *
 * <p>{@code NamespaceBackend} executes a run in private network, mount, IPC and PID namespaces.
 * Without root, these need a user namespace, which a running JVM cannot enter. The backend
 * therefore starts a second JVM ({@code SandboxedRecorder}) in the sandbox. That JVM records the
 * history and runs an ordinary {@code ProcessCluster}, whose nodes are connected by a Linux bridge
 * instead of the TCP proxy. The runs of one {@code Trials} loop reuse their recorders ({@code
 * RunSeries}). {@code SandboxReset} cleans the sandbox after each run; if anything remains, the
 * next run gets a new sandbox.
 *
 * <p>{@code VirtualBackend} runs in the harness's JVM, on one thread that is both the driver and
 * the tracer. {@code StretchDecision} determines whether a run gets stretches, or why not.
 */
@NullMarked
package dev.assay.engine.backend;

import org.jspecify.annotations.NullMarked;
