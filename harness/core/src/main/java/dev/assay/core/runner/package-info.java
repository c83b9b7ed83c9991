/**
 * The runner: drives the clients, injects and heals the planned faults, and records the history.
 *
 * <p>The {@code Scheduler} holds the generator, the process table and the open operations, and has
 * no thread or clock. The {@link dev.assay.core.runner.Runner} connects it to clients, nemesis and
 * cluster, and moves every callback onto the driver. One thread therefore assigns the history's
 * indexes and writes each entry at once: an invocation before it is sent, a completion when it is
 * seen. Recorded intervals can be wider than the real ones, never narrower.
 *
 * <p>A <em>stage</em> is a part of a run (set-up, main, final). Every wait has a <em>deadline</em>,
 * so that no unresponsive component hangs a run.
 */
@NullMarked
package dev.assay.core.runner;

import org.jspecify.annotations.NullMarked;
