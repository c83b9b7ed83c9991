/** Templates, and Markdown and XML writers, which escape all text; wording shared by all pages. */
@NullMarked
package dev.assay.report.text;

import org.jspecify.annotations.NullMarked;
