/**
 * Containers that a test declares as the nodes of a run, by {@link
 * dev.assay.testcontainers.AssayNodes} or {@link dev.assay.testcontainers.ContainerTrial}; and the
 * reference server as a container for other tests.
 */
@NullMarked
package dev.assay.testcontainers;

import org.jspecify.annotations.NullMarked;
