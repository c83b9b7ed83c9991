/**
 * Cleans up after a killed harness. A run records itself and each process that it starts in {@code
 * run.pid}, and marks each process's environment. The next run kills the processes of dead runs and
 * leaves live runs alone.
 */
@NullMarked
package dev.assay.cluster.reaper;

import org.jspecify.annotations.NullMarked;
