/** {@code assay ring}: which ensemble owns which path, and what a join or a leave would move. */
@NullMarked
package dev.assay.cli.ring;

import org.jspecify.annotations.NullMarked;
