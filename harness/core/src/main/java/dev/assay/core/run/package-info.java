/** A run's parameters, its seed and its output files. */
@NullMarked
package dev.assay.core.run;

import org.jspecify.annotations.NullMarked;
