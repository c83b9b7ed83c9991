/** Tests of {@code dev.assay.checker.situation}. */
@NullMarked
package dev.assay.checker.situation;

import org.jspecify.annotations.NullMarked;
