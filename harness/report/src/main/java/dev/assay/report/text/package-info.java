/** HTML, Markdown and XML writers that escape all text, and wording shared by all pages. */
@NullMarked
package dev.assay.report.text;

import org.jspecify.annotations.NullMarked;
