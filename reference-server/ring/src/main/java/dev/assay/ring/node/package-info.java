/** The process that the harness starts as one node of a ring. Not for production. */
@NullMarked
package dev.assay.ring.node;

import org.jspecify.annotations.NullMarked;
