/**
 * Seeds, hunts and suites on several machines: {@code --shard} does one <em>part</em> of the work,
 * and {@code assay merge} joins what the parts have written. Parts share nothing but the command.
 */
@NullMarked
package dev.assay.cli.shard;

import org.jspecify.annotations.NullMarked;
