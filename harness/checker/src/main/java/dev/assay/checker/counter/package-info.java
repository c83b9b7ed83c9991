/**
 * Checks counters: every increment counts once, and a read returns the <em>count</em> at some point
 * during it. An <em>increase</em> adds one and is <em>acknowledged</em> if it is {@code ok}.
 */
@NullMarked
package dev.assay.checker.counter;

import org.jspecify.annotations.NullMarked;
