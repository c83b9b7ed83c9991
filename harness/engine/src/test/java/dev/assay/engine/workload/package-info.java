/** Tests of users' workloads. */
@NullMarked
package dev.assay.engine.workload;

import org.jspecify.annotations.NullMarked;
