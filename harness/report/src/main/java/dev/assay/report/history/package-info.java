/**
 * Views of a run's history for reports: paired operations, faults with their evidence, node
 * timelines, rates and latencies, and excerpts of server logs around a violation.
 */
@NullMarked
package dev.assay.report.history;

import org.jspecify.annotations.NullMarked;
