/** Tests of reading other people's histories. */
@NullMarked
package dev.assay.history.edn;

import org.jspecify.annotations.NullMarked;
