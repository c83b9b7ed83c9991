/** Virtual time, and the threads of the harness that run on it. */
@NullMarked
package dev.assay.virtual.time;

import org.jspecify.annotations.NullMarked;
