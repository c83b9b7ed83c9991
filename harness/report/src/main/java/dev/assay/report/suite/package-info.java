/**
 * The results of commands with many runs. Suites, searches and merged parts all list them as {@link
 * dev.assay.report.suite.Case}s, from which one class writes {@code junit.xml} and one template the
 * table of a page.
 */
@NullMarked
package dev.assay.report.suite;

import org.jspecify.annotations.NullMarked;
