/** Tests of the choice of crash states. */
@NullMarked
package dev.assay.lab.explore.crash;

import org.jspecify.annotations.NullMarked;
