package dev.assay.server.log;

import java.util.List;

/**
 * What was found on disk.
 *
 * @param snapshot position of the newest snapshot, 0 for none
 * @param snapshots positions of all snapshots
 * @param history the entries after the snapshot
 * @param standing what the log says at its end
 * @param segments the segments on disk, oldest first
 * @param size sound bytes of the last segment
 * @param tornBytes bytes behind them, left by a crash in the middle of a write
 * @param committed the newest position that the log records as committed, 0 for none
 */
record Recovered(
    long snapshot,
    List<Long> snapshots,
    History history,
    LogState standing,
    List<Wal.Segment> segments,
    long size,
    long tornBytes,
    long committed) {}
