/**
 * Access to Linux: process and socket state from {@code /proc}, and signals. Process faults are
 * proven by this kernel state, not by what a call returned.
 */
@NullMarked
package dev.assay.cluster.linux;

import org.jspecify.annotations.NullMarked;
