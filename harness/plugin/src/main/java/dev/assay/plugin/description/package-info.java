/**
 * Systems described by a YAML file (docs/reference/description.md), or by {@code --server} and
 * {@code --client}. {@link dev.assay.plugin.description.Description} checks them, and {@link
 * dev.assay.plugin.description.DescribedSystem} starts and queries the nodes. This package is not
 * public API; the file format is.
 *
 * <p>A <em>placeholder</em> such as {@code {{host}}} stands for a value of a node. Commands get
 * these values only as environment variables. A <em>hook</em> is a shell command with a timeout.
 */
@NullMarked
package dev.assay.plugin.description;

import org.jspecify.annotations.NullMarked;
