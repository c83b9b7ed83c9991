/** Tests of the explorer that start no server. */
@NullMarked
package dev.assay.lab.explore;

import org.jspecify.annotations.NullMarked;
