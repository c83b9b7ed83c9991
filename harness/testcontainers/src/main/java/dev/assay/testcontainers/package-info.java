/**
 * Runs on a test's own containers ({@link dev.assay.testcontainers.AssayNodes}, {@link
 * dev.assay.testcontainers.ContainerTrial}), and the reference server as a container for other
 * tests.
 */
@NullMarked
package dev.assay.testcontainers;

import org.jspecify.annotations.NullMarked;
