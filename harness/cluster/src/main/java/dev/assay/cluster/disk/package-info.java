/**
 * Disk faults. A FUSE file system (libfuse 3) sits between a node and its data.
 *
 * <p>Every call goes to real files in a backing folder, and to a {@code DiskModel}, which tracks
 * what is durable. A <em>power loss</em> asks the model what remains, and changes the real files to
 * match. For the explorer, a disk also writes its calls to a {@code DiskJournal}, from which the
 * same model computes the state after a crash at any earlier instant.
 *
 * <p>FUSE passes neither {@code sync} nor {@code syncfs} on, so {@code SyncCalls} reports those.
 * {@code ObservedWrites} decides which files {@code bit-flip} and {@code truncate} may damage.
 *
 * <p>A node that received an error may exit and is excused; healing restarts it in any case. A
 * fault is unproven if the node has created no file on the disk, since the server may keep its data
 * elsewhere. If a harness is killed, the reaper unmounts the disk and moves the data to the mount
 * point.
 *
 * <p>{@code DiskPlayback} feeds a journal to the model, which yields a {@code DiskImage}. A run on
 * a crash state starts its disks from such images. A schedule can block or fail one call, such as
 * {@code rename:epoch.tmp} ({@code NamedCalls}). On virtual time, {@code DirectDisk} feeds the
 * intercepted file calls to the same {@code FaultyDisk} that FUSE calls.
 */
@NullMarked
package dev.assay.cluster.disk;

import org.jspecify.annotations.NullMarked;
