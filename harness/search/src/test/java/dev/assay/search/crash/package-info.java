/** Tests of the choice of crash states. */
@NullMarked
package dev.assay.search.crash;

import org.jspecify.annotations.NullMarked;
