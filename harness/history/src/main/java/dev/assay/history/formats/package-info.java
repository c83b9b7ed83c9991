/**
 * History formats other than Assay's JSON lines; see {@code docs/reference/formats.md}. Foreign
 * formats are read leniently: Jepsen's and Knossos' EDN, porcupine's key-value EDN, elle-cli's
 * JSON, and Jepsen's log. Without indexes or times, file order is event order; unknown fields are
 * ignored. The binary format is Assay's own, for millions of operations. All but the logs can be
 * written.
 */
@NullMarked
package dev.assay.history.formats;

import org.jspecify.annotations.NullMarked;
