package dev.assay.report.suite;

/**
 * A situation that a search could reach, as in {@code explore.json}.
 *
 * @param required whether a valid search must reach it
 * @param count how often the trials with a verdict have reached it
 * @param missed why the latest trial that was aimed at it did not; empty if there was none
 */
public record SituationRow(
    String id, String job, String text, boolean required, long count, String missed) {}
