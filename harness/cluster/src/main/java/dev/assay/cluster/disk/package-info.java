/**
 * Disk faults. A FUSE file system (libfuse 3) sits between a node and its data and tracks what has
 * been synced.
 *
 * <p>Unsynced writes go to the backing folder like all others, but undo information is kept: each
 * file's durable size and blocks, and a log of name changes. A <em>power loss</em> applies it. As
 * with the journals of ext4 and xfs, name changes become durable in order, at the next sync of any
 * file; a file's data becomes durable only at its own sync. As on real disks, some whole sectors of
 * appended data may survive.
 *
 * <p>For the explorer, a disk also writes a {@code DiskJournal}, from which {@code DiskModel}
 * computes the state after a crash at any earlier instant.
 *
 * <p>A node that received an error may exit and is excused; healing restarts it in any case. A
 * fault is unproven if the node has created no file on the disk, since the server may keep its data
 * elsewhere. If a harness is killed, the reaper unmounts the disk and moves the data to the mount
 * point.
 */
@NullMarked
package dev.assay.cluster.disk;

import org.jspecify.annotations.NullMarked;
