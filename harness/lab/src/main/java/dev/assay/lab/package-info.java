/**
 * Commands that do many runs, all built on one loop: {@link dev.assay.lab.Trials}.
 *
 * <p>That loop manages the time budget, the worker threads and cancellation by Ctrl-C. The command
 * chooses each run and receives its result on the calling thread. With {@code --shard}, {@link
 * dev.assay.lab.Shard} selects this process's share.
 */
@NullMarked
package dev.assay.lab;

import org.jspecify.annotations.NullMarked;
