/**
 * The command line: commands, their output and their exit codes. The engine executes runs, and
 * other modules do the work of the remaining commands. Help texts are in {@code help.properties}.
 *
 * <p>The AOT cache cannot hold picocli, so {@code CheckCommand.ofPlain} parses common arguments
 * itself, which saves about 0.1 s. {@code Main} must therefore not refer to picocli.
 */
@NullMarked
package dev.assay.cli;

import org.jspecify.annotations.NullMarked;
