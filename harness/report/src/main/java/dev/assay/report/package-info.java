/**
 * Writes a run's reports: {@link dev.assay.report.ReportWriter} the single-file {@code
 * report.html}, {@link dev.assay.report.RunMarkdown} {@code summary.md}, {@link
 * dev.assay.report.JUnitXml} {@code junit.xml}, and {@link dev.assay.report.TraceWriter} {@code
 * trace.json}. Their {@link dev.assay.report.history.ReportInput} comes from the run's files alone,
 * so a report can be regenerated at any time.
 *
 * <p>Data flows from {@code history}, {@code lease} and {@code logs} through {@code page}
 * (sections) and {@code drawing} (diagrams) to the templates in {@code src/main/jte}, which have
 * all the HTML. A template is in the package of its model; {@code parts} has those that several
 * pages use. The page is readable without its script, which draws from {@code page.PageData} and
 * {@code page.OperationPack} (resources {@code css/*.css} and {@code js/*.js}).
 *
 * <p>The timeline has a <em>row</em> for each client slot; a process renumbered after an
 * indeterminate operation stays in its row. A fault is <em>asked</em> for by the nemesis,
 * <em>applied</em> once the cluster confirms it, and <em>proven</em> once a probe observes it. A
 * <em>flagged</em> operation is evidence of a violation: it is drawn last and never omitted. A
 * <em>mark</em> is evidence outside any operation, such as an event. Text from a history is
 * untrusted: it passes through {@code Wording.visible} ({@code TerminalText} on a terminal) and is
 * never markup.
 */
@NullMarked
package dev.assay.report;

import org.jspecify.annotations.NullMarked;
