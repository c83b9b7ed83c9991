/** Tests of the shrinker of real runs, with trials that are only played. */
@NullMarked
package dev.assay.shrink;

import org.jspecify.annotations.NullMarked;
