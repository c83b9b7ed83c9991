/** Loads systems under test from the distribution (on separate class paths) or a user's jar. */
@NullMarked
package dev.assay.engine.system;

import org.jspecify.annotations.NullMarked;
