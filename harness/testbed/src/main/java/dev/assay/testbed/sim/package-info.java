/** Runs of the reference server on virtual time. */
@NullMarked
package dev.assay.testbed.sim;

import org.jspecify.annotations.NullMarked;
