/**
 * The producers of plans, and the nemesis. {@link dev.assay.nemesis.FaultKinds} expands
 * command-line names to kinds, {@link dev.assay.nemesis.RandomPlan} and {@link
 * dev.assay.nemesis.Stretches} draw steps from the seed, and {@link
 * dev.assay.nemesis.ClusterNemesis} has the cluster inject a fault.
 *
 * <p>A <em>kind</em> is a fault that the user can request. An <em>action</em> is what a cluster
 * performs; several kinds may share one. A <em>track</em> groups kinds that must not overlap (one
 * network fault and one process fault at a time), so that minority faults never add up to stop a
 * majority.
 */
@NullMarked
package dev.assay.nemesis;

import org.jspecify.annotations.NullMarked;
