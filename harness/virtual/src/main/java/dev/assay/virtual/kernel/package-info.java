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
 *
 * <p>Where an answer differs from Linux's, the kernel records that in {@code Gaps}. The gaps become
 * events of the history, and {@code GapExcuses} decides which of them explain a failure. {@code
 * FileTable} keeps the inode numbers and times that guests see, and {@code FileChanges} updates
 * them and feeds inotify. {@code SpecialFiles} generates {@code /proc}, and {@code Spinning} stops
 * a thread that waits without a system call. {@code TemplatePoint} finds the point at which a
 * starting client can be copied, which saves most starts of an interpreter. {@code EventTrace}
 * records what the report's diagram shows.
 */
@NullMarked
package dev.assay.virtual.kernel;

import org.jspecify.annotations.NullMarked;
