/**
 * Enforces the {@linkplain dev.assay.core.system.Bounds bounds} on processes, memory, log and disk.
 *
 * <p>{@link dev.assay.cluster.bounds.BoundsWatch} measures the same way with or without cgroups.
 * Where it can create them, a {@link dev.assay.cluster.linux.Ceiling} above the bound also holds a
 * node that grows faster than the watch looks.
 */
@NullMarked
package dev.assay.cluster.bounds;

import org.jspecify.annotations.NullMarked;
