/**
 * Turns runs into findings. {@code TrialVerdict} reads a run, {@code Findings} groups the
 * violations and proposes their replays and their shrinking, and {@code Avoidance} steers later
 * trials away from them.
 */
@NullMarked
package dev.assay.search.finding;

import org.jspecify.annotations.NullMarked;
