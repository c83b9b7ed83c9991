/**
 * The API for testing your own system. An {@link dev.assay.plugin.OwnServer} defines how a node
 * starts and when it is ready. It opens an {@link dev.assay.plugin.OwnClient} for register reads,
 * writes and cas, or an {@link dev.assay.plugin.OperationClient} for more operations. The client
 * may be a program in any language: see {@link dev.assay.plugin.ProgramClient}.
 *
 * <p>Only your code can declare that an operation had no effect; any other exception leaves the
 * outcome unknown. Of the packages below this one, all but {@link dev.assay.plugin.app} are
 * internal.
 */
@NullMarked
package dev.assay.plugin;

import org.jspecify.annotations.NullMarked;
