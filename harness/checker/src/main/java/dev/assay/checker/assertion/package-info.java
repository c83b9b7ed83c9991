/** Checks the assertions that a server has evaluated itself, and that the runner has recorded. */
@NullMarked
package dev.assay.checker.assertion;

import org.jspecify.annotations.NullMarked;
