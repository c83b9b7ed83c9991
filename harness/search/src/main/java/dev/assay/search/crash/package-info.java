/**
 * The search for crash bugs. {@code LearningTrials} runs the {@code Scenarios}, and {@code
 * CrashPointReader} reads each trial's crash points. The {@code Corpus} keeps the trials that reach
 * new points. {@code CrashTrials} has the {@code CrashMutator} insert a live crash at one of them,
 * and {@code StateTrials} starts a cluster on what a crash there leaves.
 */
@NullMarked
package dev.assay.search.crash;

import org.jspecify.annotations.NullMarked;
