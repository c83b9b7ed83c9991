/** The {@code bench} commands, which run benchmarks and print their figures. */
@NullMarked
package dev.assay.cli.bench;

import org.jspecify.annotations.NullMarked;
