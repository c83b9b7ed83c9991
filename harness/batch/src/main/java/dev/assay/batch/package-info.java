/**
 * Commands that do many runs, all built on one loop: {@link dev.assay.batch.Trials}.
 *
 * <p>That loop manages the time budget, the worker threads and cancellation by Ctrl-C. The command
 * chooses each run and receives its result on the calling thread. With {@code --shard}, {@link
 * dev.assay.batch.Shard} selects this process's share.
 */
@NullMarked
package dev.assay.batch;

import org.jspecify.annotations.NullMarked;
