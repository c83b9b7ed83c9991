package dev.assay.server.log;

import java.util.List;

/**
 * The result of recovery.
 *
 * @param snapshot position of the newest snapshot, 0 for none
 * @param history the entries after the snapshot
 * @param standing the state at the end of the log
 * @param segments the segments on disk, oldest first
 * @param size valid bytes of the last segment
 * @param tornBytes bytes after them, left by a crash in the middle of a write
 * @param committed the newest position that the log records as committed, 0 for none
 */
record Recovered(
    long snapshot,
    List<Long> snapshots,
    NodeHistory history,
    LogState standing,
    List<Wal.Segment> segments,
    long size,
    long tornBytes,
    long committed) {}
