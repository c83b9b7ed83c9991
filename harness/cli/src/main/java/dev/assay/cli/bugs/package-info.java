/** {@code assay bugs list}: the seeded bugs that {@code --bug} enables. */
@NullMarked
package dev.assay.cli.bugs;

import org.jspecify.annotations.NullMarked;
