/**
 * Runs traced processes one thread at a time, and emulates every system call that waits, or whose
 * result could differ between two runs.
 *
 * <p>A <em>guest</em> is one emulated computer: a node, or the one that runs clients and hooks.
 * {@code Kernel} schedules the guests' threads, and {@code CallTable} gives each call its handler.
 * A handler returns the result, lets the real kernel execute the call, or blocks. A blocked thread
 * stays stopped, and its handler is called again whenever it may be able to finish.
 *
 * <p>Pipes, sockets and the like are emulated. The process also gets a real descriptor of the same
 * kind, which only occupies the number and stores flags and options.
 */
@NullMarked
package dev.assay.virtual.kernel;

import org.jspecify.annotations.NullMarked;
