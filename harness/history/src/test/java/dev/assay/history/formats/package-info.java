/** Tests of reading other people's histories. */
@NullMarked
package dev.assay.history.formats;

import org.jspecify.annotations.NullMarked;
