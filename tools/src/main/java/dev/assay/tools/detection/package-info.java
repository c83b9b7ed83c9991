/**
 * What the three benchmarks of known bugs share. Each asks whether Assay finds a bug within a
 * budget, which {@link dev.assay.tools.detection.Attempts} answers.
 */
@NullMarked
package dev.assay.tools.detection;

import org.jspecify.annotations.NullMarked;
