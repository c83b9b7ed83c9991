/** The processes of this machine, as {@code /proc} shows them. */
@NullMarked
package dev.assay.core.proc;

import org.jspecify.annotations.NullMarked;
