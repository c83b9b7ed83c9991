/** The limits of a search: how many trials run at once, and which of them should end in time. */
@NullMarked
package dev.assay.lab.explore.budget;

import org.jspecify.annotations.NullMarked;
