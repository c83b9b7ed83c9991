/** Code that all commands share: their base class, exit codes, the terminal, and the log. */
@NullMarked
package dev.assay.output;

import org.jspecify.annotations.NullMarked;
