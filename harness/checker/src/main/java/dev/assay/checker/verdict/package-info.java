/**
 * The results of checks: one {@link dev.assay.checker.verdict.Guarantee} per guarantee, each valid,
 * invalid or unknown, merged into one {@link dev.assay.checker.verdict.Verdict}.
 */
@NullMarked
package dev.assay.checker.verdict;

import org.jspecify.annotations.NullMarked;
