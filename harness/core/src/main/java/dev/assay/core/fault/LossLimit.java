package dev.assay.core.fault;

/**
 * A group's claim to survive a loss of data on a minority of its voters, and on no more.
 *
 * @param power whether a power loss counts as such a loss
 * @param position the reported value that shows when a node has caught up; may be empty
 */
public record LossLimit(boolean power, String position) {}
