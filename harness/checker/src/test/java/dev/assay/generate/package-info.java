/** Tests of {@code dev.assay.generate} with the checks of all models. */
@NullMarked
package dev.assay.generate;

import org.jspecify.annotations.NullMarked;
