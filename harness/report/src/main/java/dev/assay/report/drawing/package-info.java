/** SVG drawings: counterexample timelines, failure graphs and messages between nodes. */
@NullMarked
package dev.assay.report.drawing;

import org.jspecify.annotations.NullMarked;
