/**
 * The command line: commands, their output and their exit codes. The engine executes runs, and
 * other modules do the work of the remaining commands. Help texts are in {@code help.properties}.
 */
@NullMarked
package dev.assay.cli;

import org.jspecify.annotations.NullMarked;
