/** Tests of the invariants over reported states. */
@NullMarked
package dev.assay.checker.invariant;

import org.jspecify.annotations.NullMarked;
