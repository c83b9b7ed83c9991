/**
 * CPU and memory faults. A <em>limiter</em> sets the limits: the engine for containers, and the
 * harness's own {@linkplain dev.assay.cluster.resource.NodeCgroups cgroups} for processes. The
 * kernel's counters ({@link dev.assay.cluster.linux.Cgroup}) prove both the fault and its healing.
 *
 * <p>The kernel refuses a memory limit below what it cannot reclaim. So a random limit is raised
 * until it is accepted, and then lowered to the current use until the node hits it.
 */
@NullMarked
package dev.assay.cluster.resource;

import org.jspecify.annotations.NullMarked;
