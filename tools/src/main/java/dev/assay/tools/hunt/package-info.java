/**
 * Tests the harness by mutation testing (DeMillo, Lipton and Sayward, 1978): it must catch every
 * seeded bug and flag no negative control. Either check alone would pass a harness that always
 * returns the same verdict.
 *
 * <p>A <em>target</em> is a seeded bug with the scenario that must expose it, or a negative
 * control: an unusual but correct scenario. A <em>scenario</em> fixes workload, faults, size,
 * length and settings; a seed makes it a run, which is checked from its history alone. A {@code
 * BugSearch} tries consecutive seeds from a <em>base seed</em> until a run is invalid or the budget
 * is spent. A {@code SearchScore} combines the results of all base seeds.
 */
@NullMarked
package dev.assay.tools.hunt;

import org.jspecify.annotations.NullMarked;
