/**
 * Unpacks container images into a cache, without root. An image comes from the local engine, from
 * the file of {@code docker save}, or from an OCI layout.
 */
@NullMarked
package dev.assay.cluster.image;

import org.jspecify.annotations.NullMarked;
