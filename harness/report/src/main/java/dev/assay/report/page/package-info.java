/**
 * What the sections of {@code report.html} compute for their templates, and the data for the page's
 * script. {@link dev.assay.report.page.PageModel} holds what the sections share.
 */
@NullMarked
package dev.assay.report.page;

import org.jspecify.annotations.NullMarked;
