package dev.assay.report.history;

/** An interval of the run, in nanoseconds since it began. */
public record Interval(long from, long to) {}
