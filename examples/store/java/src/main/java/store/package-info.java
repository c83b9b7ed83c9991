/** A small server, and what Assay must know of it. */
@NullMarked
package store;

import org.jspecify.annotations.NullMarked;
