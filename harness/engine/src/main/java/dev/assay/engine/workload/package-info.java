/** Finds users' workloads, and keeps a mistake in one from becoming a verdict. */
@NullMarked
package dev.assay.engine.workload;

import org.jspecify.annotations.NullMarked;
