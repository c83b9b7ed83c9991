/**
 * A system of the user's own. An {@link dev.assay.plugin.OwnServer} says how a node is started and
 * when it is ready, and opens an {@link dev.assay.plugin.OwnClient}, which reads, writes and
 * compares-and-sets registers, or an {@link dev.assay.plugin.OperationClient}, which knows more;
 * {@link dev.assay.plugin.OwnSystem} makes a system under test of it. The client may be a program
 * in any language: {@link dev.assay.plugin.ProgramClient}.
 *
 * <p>A system of your own is compiled against this package alone.
 *
 * <p>Only the user's code can say that an operation had no effect; whatever else it throws leaves
 * the outcome unknown. The set-up, and so the proof that a node serves again, is an operation on a
 * key of its own. Clients are opened outside of operations, so that a slow start does not count as
 * an operation's time.
 */
@NullMarked
package dev.assay.plugin;

import org.jspecify.annotations.NullMarked;
