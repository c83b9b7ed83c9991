/**
 * Selects the checkers for a workload and merges their results, with what the run exercised, into
 * one {@link dev.assay.checker.judge.Judgement}.
 */
@NullMarked
package dev.assay.checker.judge;

import org.jspecify.annotations.NullMarked;
