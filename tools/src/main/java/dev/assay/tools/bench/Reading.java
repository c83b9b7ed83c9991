package dev.assay.tools.bench;

/** One number of one round of a benchmark. */
record Reading(String name, String unit, double value) {}
