/** The {@code bugs} commands, for the seeded bugs and the published ones. */
@NullMarked
package dev.assay.cli.bugs;

import org.jspecify.annotations.NullMarked;
