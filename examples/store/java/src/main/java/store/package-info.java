/** A small server, and the plugin through which Assay tests it. */
@NullMarked
package store;

import org.jspecify.annotations.NullMarked;
