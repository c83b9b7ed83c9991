/** Tests of {@code assay ring} through the whole command line. */
@NullMarked
package dev.assay.cli.ring;

import org.jspecify.annotations.NullMarked;
