/**
 * The tools for developing Assay, with one package for each. They measure its speed ({@code bench},
 * {@code ring}), and whether it finds known bugs ({@code hunt}, {@code published}, {@code
 * mutants}). No other module's code refers to them.
 */
@NullMarked
package dev.assay.tools;

import org.jspecify.annotations.NullMarked;
