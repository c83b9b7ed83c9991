/**
 * The real world around the core: one serial loop for the node, Netty for links and clients, files
 * with one thread that writes and syncs them, a configuration file and {@code main}. The only
 * package with threads, sockets, files and clocks.
 *
 * <p>Who runs where: the node, every method of {@link dev.assay.server.env.Env} and all channels on
 * the loop's thread; files on the disks' threads; answers to operators on virtual threads, which
 * ask the loop. Nothing is shared between them but immutable values, queues and counters.
 *
 * <p>Glossary: the <em>loop</em> is the one thread of control of a node; its <em>mailbox</em> holds
 * what sockets, timers and disks have for the node; a <em>turn</em> empties it, and then writes.
 */
@NullMarked
package dev.assay.server.runtime;

import org.jspecify.annotations.NullMarked;
