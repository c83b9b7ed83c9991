/** The results that each shard of a command writes, and their merge into one. */
@NullMarked
package dev.assay.batch.merge;

import org.jspecify.annotations.NullMarked;
