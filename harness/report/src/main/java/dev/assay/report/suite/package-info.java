/** Pages, Markdown and {@code junit.xml} for suites and for searches for seeded bugs. */
@NullMarked
package dev.assay.report.suite;

import org.jspecify.annotations.NullMarked;
