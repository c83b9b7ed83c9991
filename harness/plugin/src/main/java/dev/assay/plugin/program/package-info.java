/**
 * Talks to users' code, and distrusts it: time, output and replies are bounded and checked. A
 * {@link dev.assay.plugin.program.ClientProcess} speaks the protocol of docs/reference/clients.md.
 * This package is internal, and lies below the API, which it must not use.
 */
@NullMarked
package dev.assay.plugin.program;

import org.jspecify.annotations.NullMarked;
