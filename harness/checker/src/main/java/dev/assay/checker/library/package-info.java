/** The small face of the checker, for programs that hold a history of their own in memory. */
@NullMarked
package dev.assay.checker.library;

import org.jspecify.annotations.NullMarked;
