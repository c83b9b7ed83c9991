/**
 * The sections of {@code report.html}, each of which writes finished HTML, and the data for the
 * page's script. {@link dev.assay.report.page.PageModel} holds what the sections share.
 */
@NullMarked
package dev.assay.report.page;

import org.jspecify.annotations.NullMarked;
