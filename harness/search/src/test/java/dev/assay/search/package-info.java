/** Tests of the explorer that start no server. */
@NullMarked
package dev.assay.search;

import org.jspecify.annotations.NullMarked;
