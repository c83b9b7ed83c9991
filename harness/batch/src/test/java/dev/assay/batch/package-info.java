/** Tests of what runs many runs. */
@NullMarked
package dev.assay.batch;

import org.jspecify.annotations.NullMarked;
