/**
 * The encoding of replicated, stored and inter-node data: big-endian numbers and length-prefixed
 * byte strings. Input comes from disks and networks, so every length is validated before use.
 */
@NullMarked
package dev.assay.server.bytes;

import org.jspecify.annotations.NullMarked;
