/** Measures how evenly a ring spreads paths and requests, and how many paths a join moves. */
@NullMarked
package dev.assay.tools.ring;

import org.jspecify.annotations.NullMarked;
