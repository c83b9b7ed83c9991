/**
 * The API for testing your own system, which compiles against this package alone. An {@link
 * dev.assay.plugin.OwnServer} defines how a node starts and when it is ready. It opens an {@link
 * dev.assay.plugin.OwnClient} for register reads, writes and cas, or an {@link
 * dev.assay.plugin.OperationClient} for more operations. {@link dev.assay.plugin.OwnSystem} adapts
 * it to a system under test. The client may be a program in any language: see {@link
 * dev.assay.plugin.ProgramClient}.
 *
 * <p>Only your code can declare that an operation had no effect; any other exception leaves the
 * outcome unknown. The set-up, which also proves that a node serves again, is an operation on a
 * separate key. Clients are opened outside operations, so a slow start does not count toward an
 * operation's time.
 */
@NullMarked
package dev.assay.plugin;

import org.jspecify.annotations.NullMarked;
