/** The limits of a search: how many trials run at once, and which of them should end in time. */
@NullMarked
package dev.assay.search.budget;

import org.jspecify.annotations.NullMarked;
