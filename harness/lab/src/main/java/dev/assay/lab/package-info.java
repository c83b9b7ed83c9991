/** Commands that do many runs, all built on one loop: {@link dev.assay.lab.Trials}. */
@NullMarked
package dev.assay.lab;

import org.jspecify.annotations.NullMarked;
