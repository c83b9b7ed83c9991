/** Detects a driver that has stalled on real time, and releases the run's clients without it. */
@NullMarked
package dev.assay.core.stall;

import org.jspecify.annotations.NullMarked;
