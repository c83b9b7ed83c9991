/**
 * Fault planning and injection. {@link dev.assay.nemesis.FaultKinds} expands command-line names to
 * kinds, {@link dev.assay.nemesis.RandomPlan} draws a plan from the seed, and {@link
 * dev.assay.nemesis.ClusterNemesis} resolves each fault's targets when it is due and calls the
 * cluster.
 *
 * <p>A <em>kind</em> is a fault that the user can request. An <em>action</em> is what a cluster
 * performs; several kinds may share one. A <em>track</em> groups kinds that must not overlap (one
 * network fault and one process fault at a time), so that minority faults never add up to stop a
 * majority.
 */
@NullMarked
package dev.assay.nemesis;

import org.jspecify.annotations.NullMarked;
